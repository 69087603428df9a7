<script lang="ts">
  /** Draws requests over time: served ones by version, failed ones, and the latency. */
  import { meanMsOf, sumBuckets } from '../../../lib/traffic/traffic-buckets.ts';
  import type { TrafficBucket, VisitorRequest } from '../../../lib/traffic/visitors.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import type { TimeScale } from '../timeline/scale.ts';
  import Floating from '../../ui/Floating.svelte';
  import {
    columnsOf,
    failureMarks,
    latencyPath,
    linearScale,
    peakRateOf,
    roundTimes,
    roundUp,
    stackedPaths,
    versionColour,
    versionsOf,
    versionStretches,
  } from './chart-layout.ts';
  import IntervalNumbers from './IntervalNumbers.svelte';
  import { formatLatency, outcomeLabel, versionLabel } from './labels.ts';
  import { trafficMessages } from './messages.ts';

  interface Props {
    buckets: readonly TrafficBucket[];
    from: number;
    until: number;
    /** Moments to name above the chart, such as commands, oldest first. */
    markers?: readonly { readonly at: number; readonly label: string }[];
    /** These three give several charts the same axes and colours. */
    maxRate?: number | undefined;
    maxMs?: number | undefined;
    versions?: readonly string[] | undefined;
    height?: number;
    /** Leaves out the axes, and draws the latency over the bars. */
    isCompact?: boolean;
    /** Replaces the linear scale. It must span the chart's width. */
    scale?: TimeScale | undefined;
    /** The playhead. Later requests are dimmed. */
    now?: number | undefined;
    onFailure?: ((request: VisitorRequest) => void) | undefined;
  }

  let {
    buckets,
    from,
    until,
    markers = [],
    maxRate,
    maxMs,
    versions: givenVersions,
    height = 150,
    isCompact = false,
    scale: givenScale,
    now,
    onFailure,
  }: Props = $props();

  /** The height of a row of labels. */
  const ROW = 16;
  /** A pointer that is this many pixels from a failure points at it. */
  const REACH = 14;
  /** The latency's axis reaches at least this far, so that jitter does not look like trouble. */
  const MIN_LATENCY_MS = 50;

  let width = $state(0);
  let element: HTMLElement;
  let pointerX = $state<number | undefined>();

  const words = $derived(trafficMessages.current);
  const scale = $derived(givenScale ?? linearScale({ from, until }, Math.max(1, width)));
  const columns = $derived(columnsOf(buckets, { from, until }, scale));
  const drawn = $derived(columns.map(({ bucket }) => bucket));
  const total = $derived(sumBuckets(drawn));
  const versions = $derived(givenVersions ?? versionsOf(buckets));
  const peakRate = $derived(Math.max(maxRate ?? 0, peakRateOf(drawn)));
  const rateLimit = $derived(isCompact ? peakRate : roundUp(peakRate));
  const latencyLimit = $derived(
    roundUp(
      Math.max(
        MIN_LATENCY_MS,
        maxMs ?? 0,
        ...(isCompact ? drawn.map(meanMsOf) : [total.slowestMs]),
      ),
    ),
  );

  const top = $derived((markers.length > 0 ? ROW : 0) + (isCompact ? 0 : ROW));
  const bottom = $derived(isCompact ? height : height - ROW);
  const barsBottom = $derived(isCompact ? bottom : Math.round(top + 0.68 * (bottom - top - ROW)));
  const latencyTop = $derived(isCompact ? top : barsBottom + ROW);
  const rateY = (rate: number): number => barsBottom - (rate / rateLimit) * (barsBottom - top);
  const latencyY = (ms: number): number =>
    bottom - 2 - (ms / latencyLimit) * (bottom - latencyTop - 3);

  const withoutVersion = ({ served, versions: counts }: TrafficBucket): number =>
    Object.values(counts).reduce((rest, count) => rest - count, served);
  const layers = $derived([
    ...Object.keys(total.versions).map((version) => ({
      colour: versionColour(versions, version),
      countIn: ({ versions: counts }: TrafficBucket) =>
        (Object.hasOwn(counts, version) && counts[version]) || 0,
    })),
    { colour: versionColour(versions, ''), countIn: withoutVersion },
  ]);
  const paths = $derived(
    stackedPaths(columns, [...layers.map(({ countIn }) => countIn), ({ failed }) => failed], rateY),
  );
  const marks = $derived(failureMarks(columns, scale));
  const stretches = $derived(
    versionStretches(columns).filter(
      ({ left, right, version }) => right - left > 8 * versionLabel(version).length + 8,
    ),
  );
  const flags = $derived(
    markers
      .filter(({ at }) => at >= from && at <= until)
      .map(({ at, label }) => ({ x: Math.round(scale.toX(at)), label })),
  );
  const playhead = $derived(now === undefined ? undefined : Math.round(scale.toX(now)));

  const xOf = (event: MouseEvent): number => event.clientX - element.getBoundingClientRect().left;

  function failureNear(x: number): VisitorRequest | undefined {
    const distance = ({ endedAt }: VisitorRequest): number => Math.abs(scale.toX(endedAt) - x);
    return drawn
      .flatMap(({ failure }) => failure ?? [])
      .sort((a, b) => distance(a) - distance(b))[0];
  }

  /** Returns what is at a position. A mark's label stands for its first failure. */
  function pointAt(x: number) {
    const mark = marks.find(({ left, right }) => x >= left - REACH && x <= right + REACH);
    const failure = mark && (x <= mark.left + REACH ? mark.first : failureNear(x));
    const column = columns.find(({ left, right, bucket }) =>
      failure ? bucket.failure === failure : x >= left && x <= right,
    );
    return { x, failure, column, flags: flags.filter((flag) => Math.abs(flag.x - x) <= REACH) };
  }
  const pointed = $derived(pointerX === undefined ? undefined : pointAt(pointerX));

  /** Returns the place in the window that the tip for a position must leave free. */
  function anchorAt(x: number): DOMRectInit {
    const box = element.getBoundingClientRect();
    return { x: box.x + x - REACH, y: box.y, width: 2 * REACH, height: box.height };
  }
</script>

<div
  class="traffic-chart number"
  class:compact={isCompact}
  role="group"
  aria-label={words.summary(formatClock(from), formatClock(until), total.served, total.failed)}
  style:height="{height}px"
  bind:this={element}
  bind:clientWidth={width}
  onpointerdown={(event) => (pointerX = xOf(event))}
  onpointermove={(event) => (pointerX = xOf(event))}
  onpointerleave={() => (pointerX = undefined)}
>
  <svg aria-hidden="true">
    {#if !isCompact}
      <path
        class="grid"
        d={[top, barsBottom, latencyTop, bottom].map((y) => `M0 ${y + 0.5}H${width}`).join('')}
      />
      <text y={top - 4}>{words.rate}</text>
      <text y={latencyTop - 3}>{words.latencyAxis}</text>
      <g text-anchor="end" transform="translate(-4)">
        <text y={top + 5}>{rateLimit}</text>
        <text y={barsBottom + 2}>0</text>
        <text y={latencyTop + 5}>{formatLatency(latencyLimit)}</text>
        <text y={bottom + 2}>0</text>
      </g>
      {#each roundTimes({ from, until }, width) as at (at)}
        {@const x = Math.round(scale.toX(at)) + 0.5}
        <path class="grid" d="M{x} {bottom}v{ROW - 4}" />
        <text x={x + 3} y={height - 3}>{formatClock(at)}</text>
      {/each}
      <path
        class="latency slowest"
        d={latencyPath(columns, ({ slowestMs }) => latencyY(slowestMs))}
      />
    {/if}
    {#each layers as { colour }, index (index)}
      <path style:fill={colour} d={paths[index]} />
    {/each}
    <path class="failed" d={paths.at(-1)} />
    <path class="latency" d={latencyPath(columns, (bucket) => latencyY(meanMsOf(bucket)))} />
    {#each stretches as { left, right, version }, index (index)}
      <text class="version" x={(left + right) >> 1} y={barsBottom - 8}>
        {versionLabel(version)}
      </text>
    {/each}
    <path class="marker" d={flags.map(({ x }) => `M${x + 0.5} ${top}V${barsBottom}`).join('')} />
    {#if pointed?.column}
      {@const { left, right } = pointed.column}
      <path class="pointed-interval" d="M{left} {top}H{right}V{bottom}H{left}z" />
    {/if}
  </svg>
  {#each flags as { x, label }, index (index)}
    <span class="flag" style:left="{x}px" style:max-width="{(flags[index + 1]?.x ?? width) - x}px">
      {label}
    </span>
  {/each}
  {#if playhead !== undefined}
    <div
      class="future"
      style:left="{playhead}px"
      style:top="{top}px"
      style:height="{bottom - top}px"
    ></div>
  {/if}
  {#each marks as { left, right, count, first }, index (index)}
    <button
      class="failure"
      class:later={now !== undefined && first.sentAt > now}
      style:left="{left - REACH}px"
      style:top="{top}px"
      style:width="{Math.min(width, right + REACH) - left + REACH}px"
      style:height="{barsBottom - top}px"
      style:--reach="{REACH}px"
      style:--shift={left > width - 24 ? '-100%' : left < 24 ? '0' : '-50%'}
      disabled={onFailure === undefined}
      aria-label={words.failuresAt(count, formatClock(first.endedAt))}
      onclick={(event) => {
        const isOnBars = event.detail > 0 && event.target === event.currentTarget;
        onFailure?.((isOnBars && pointAt(xOf(event)).failure) || first);
        pointerX = undefined;
      }}
    >
      <b>× {count}</b>
    </button>
  {/each}
  {#if pointed && (pointed.column || pointed.flags.length > 0)}
    {@const { x, column, failure } = pointed}
    <Floating
      role="tooltip"
      anchor={anchorAt(x)}
      placement={isCompact ? 'top-start' : 'right-start'}
    >
      {#if column}<IntervalNumbers bucket={column.bucket} {versions} />{/if}
      {#each pointed.flags.slice(0, 4) as { label }, index (index)}<code>{label}</code>{/each}
      {#if failure}
        <div class="outcome">{formatClock(failure.endedAt, 1)} {outcomeLabel(failure)}</div>
        {#if onFailure}<div>{words.clickFailure}</div>{/if}
      {/if}
    </Floating>
  {/if}
</div>

<style>
  .traffic-chart {
    position: relative;
    min-width: 0;
    font-size: var(--chart-type, 11px);
    touch-action: pan-y;
  }
  /* The labels of the axes are in the margin. */
  .traffic-chart:not(.compact) {
    margin-left: 4.2em;
  }
  svg {
    position: absolute;
    width: 100%;
    height: 100%;
    overflow: visible;
    contain: size layout;
    shape-rendering: crispEdges;
  }
  text {
    fill: var(--quiet);
  }
  .version {
    fill: var(--ink);
    text-anchor: middle;
  }
  .grid {
    stroke: var(--hairline);
  }
  .failed {
    fill: var(--failed);
  }
  .latency,
  .marker {
    fill: none;
    stroke: var(--ink);
  }
  .slowest,
  .marker {
    stroke-dasharray: 2 2;
  }
  .pointed-interval {
    fill: var(--ink);
    fill-opacity: 0.15;
  }
  .flag {
    position: absolute;
    top: 0;
    border-left: 1px solid var(--ink);
    font-family: var(--mono);
    line-height: 15px;
    text-indent: 3px;
  }
  .flag,
  code {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .future {
    position: absolute;
    right: -1px;
    border-left: 1px solid var(--quiet);
    background: color-mix(in srgb, var(--paper) 55%, transparent);
  }
  .failure {
    position: absolute;
    outline-offset: 0;
    opacity: 1;
  }
  .failure::before {
    content: '';
    position: absolute;
    inset: 0 auto 0 calc(var(--reach) - 1px);
    border-left: 2px solid var(--failed);
  }
  .failure b {
    position: absolute;
    top: 0;
    left: var(--reach);
    padding: 0 5px;
    transform: translateX(var(--shift));
    border: 1px solid var(--paper);
    border-radius: 1em;
    background: var(--failed);
    color: var(--paper);
    line-height: 1.3;
    white-space: nowrap;
  }
  .later b {
    border-color: var(--failed);
    background: var(--paper);
    color: var(--failed);
  }
  .traffic-chart > :global([role='tooltip']) {
    width: 270px;
    padding-inline: 10px;
    font-size: var(--type-small);
    pointer-events: none;
  }
  .outcome {
    color: var(--failed);
    font-weight: 600;
  }
</style>
