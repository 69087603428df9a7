<script lang="ts">
  /** The visitors' chart: a plot of the requests, and one of their latency. */
  import { meanMsOf, sumBuckets } from '../../../lib/traffic/traffic-buckets.ts';
  import type { VisitorRequest } from '../../../lib/traffic/visitors.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import { bucketsIn, latencyPath, peakRateOf, roundUp } from './chart-layout.ts';
  import { formatLatency } from './labels.ts';
  import { trafficMessages } from './messages.ts';
  import type { ChartData } from './plot.ts';
  import PlotFrame from './PlotFrame.svelte';
  import RequestBars from './RequestBars.svelte';

  interface Props extends ChartData {
    /** These two give several charts the same axes. */
    maxRate?: number;
    maxMs?: number;
    /** In pixels. Without it, the chart fills its place in a grid. */
    height?: number;
    isSideBySide?: boolean;
    hasLatency?: boolean;
    onFailure?: ((request: VisitorRequest) => void) | undefined;
  }

  let {
    maxRate = 0,
    maxMs = 0,
    height,
    isSideBySide = false,
    hasLatency = true,
    onFailure,
    ...given
  }: Props = $props();

  /** The latency's axis reaches at least this far, so that jitter does not look like trouble. */
  const MIN_LATENCY_MS = 50;

  const words = $derived(trafficMessages.current);
  const data = $derived({ ...given, buckets: bucketsIn(given.buckets, given) });
  const total = $derived(sumBuckets(data.buckets));
  const rateLimit = $derived(roundUp(Math.max(maxRate, peakRateOf(data.buckets))));
  const latencyLimit = $derived(
    roundUp(Math.floor(Math.max(MIN_LATENCY_MS, maxMs, total.slowestMs))),
  );
</script>

<div
  class="traffic-chart number"
  class:beside={isSideBySide}
  class:alone={!hasLatency}
  role="group"
  aria-label={words.summary(
    formatClock(data.from),
    formatClock(data.until),
    formatLatency(total.slowestMs),
  )}
  style:height={height && `${height}px`}
>
  <div class="requests">
    <PlotFrame {data} title={words.rateAxis} limit={rateLimit} format={String} hasNames>
      {#snippet children(area)}<RequestBars {data} {area} {onFailure} />{/snippet}
    </PlotFrame>
  </div>
  {#if hasLatency}
    <PlotFrame {data} title={words.latency} limit={latencyLimit} format={formatLatency}>
      {#snippet children({ columns, toY })}
        <div class="key"><span>{words.mean}</span><span class="slowest">{words.slowest}</span></div>
        <svg aria-hidden="true">
          <path class="slowest" d={latencyPath(columns, ({ slowestMs }) => toY(slowestMs))} />
          <path d={latencyPath(columns, (bucket) => toY(meanMsOf(bucket)))} />
        </svg>
      {/snippet}
    </PlotFrame>
  {/if}
</div>

<style>
  .traffic-chart {
    display: grid;
    grid-template: 3fr 2fr / 1fr;
    min-width: 0;
    font-size: var(--chart-type, 11px);
  }
  .beside {
    grid-template: 1fr / 5fr minmax(14em, 3fr);
    column-gap: 1em;
  }
  .alone {
    grid-template: 1fr / 1fr;
  }
  .requests {
    display: grid;
  }
  .beside .requests {
    --axis-width: 3.8em;
  }
  .key {
    position: absolute;
    right: 0;
    bottom: calc(100% + 2px);
    display: flex;
    gap: 0.6em;
    line-height: 1.2;
    white-space: nowrap;
  }
  span::before {
    content: '';
    display: inline-block;
    width: 0.7em;
    margin-right: 0.2em;
    border-top: 2px var(--line, solid);
    vertical-align: middle;
  }
  path {
    fill: none;
    stroke: currentColor;
    stroke-width: 0.14em;
    shape-rendering: auto;
  }
  .slowest {
    --line: dotted;
    color: var(--warning);
    stroke-dasharray: 0.25em 0.15em;
  }
</style>
