<script lang="ts">
  /** Draws the served requests by version and the failed ones, with the failures' counts above them. */
  import type { TrafficBucket, VisitorRequest } from '../../../lib/traffic/visitors.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import {
    failureMarks,
    placeSigns,
    rateIn,
    stackedPaths,
    versionColour,
    versionStretches,
  } from './chart-layout.ts';
  import { outcomeLabel, versionLabel } from './labels.ts';
  import { trafficMessages } from './messages.ts';
  import type { ChartData, PlotArea } from './plot.ts';

  let {
    data,
    area,
    onFailure,
  }: {
    data: ChartData;
    area: PlotArea;
    onFailure: ((request: VisitorRequest) => void) | undefined;
  } = $props();

  const words = $derived(trafficMessages.current);
  const { buckets, versions, period, now = Infinity } = $derived(data);
  const { columns, scale, width, height, em, lines, toY } = $derived(area);

  const servedBy =
    (version: string) =>
    ({ versions: counts }: TrafficBucket): number =>
      (Object.hasOwn(counts, version) && counts[version]) || 0;
  const withoutVersion = ({ served, versions: counts }: TrafficBucket): number =>
    Object.values(counts).reduce((rest, count) => rest - count, served);
  const paths = $derived(
    stackedPaths(columns, [...versions.map(servedBy), withoutVersion, ({ failed }) => failed], toY),
  );
  const names = $derived(
    versionStretches(
      columns.filter(({ bucket }) => height - toY(rateIn(bucket, bucket.served)) > 1.7 * em),
      lines,
    ).filter(
      ({ left, right, version }) => right - left > 0.65 * em * (versionLabel(version).length + 1),
    ),
  );
  /** An incident cannot be rewound to the failures before its start. */
  const earliest = $derived(period?.scope === 'incident' ? period.since : 0);
  const signs = $derived(
    placeSigns(
      failureMarks(buckets, scale, 4.5 * em).filter(({ since }) => since >= earliest),
      width,
      em,
    ),
  );

  function failureNear(x: number): VisitorRequest | undefined {
    const distance = ({ endedAt }: VisitorRequest): number => Math.abs(scale.toX(endedAt) - x);
    return buckets
      .flatMap(({ failure }) => (failure && failure.sentAt >= earliest ? failure : []))
      .sort((a, b) => distance(a) - distance(b))[0];
  }
</script>

<svg aria-hidden="true">
  {#each [...versions, ''] as version, index (index)}<path
      style:fill={versionColour(versions, version)}
      d={paths[index]}
    />{/each}
  <path class="failed" d={paths.at(-1)} />
  {#each names as { left, right, version }, index (index)}<text
      x={(left + right) >> 1}
      y={height - 0.7 * em}
    >
      {versionLabel(version)}
    </text>{/each}
</svg>
{#each signs as { left, right, x, count, since, first }, index (index)}
  <button
    class="failure"
    class:uncounted={first.sentAt > now || (period && since !== period.since)}
    style:left="{left - em}px"
    style:width="{Math.min(width, right + em) - left + em}px"
    disabled={onFailure === undefined}
    aria-label={words.failuresAt(count, formatClock(first.endedAt))}
    title="{outcomeLabel(first)} · {words.clickFailure}"
    onclick={({ detail, target, currentTarget, offsetX }) => {
      const isOnBars = detail > 0 && target === currentTarget;
      onFailure?.(failureNear(isOnBars ? left - em + offsetX : scale.toX(first.endedAt)) ?? first);
    }}
  >
    <b style:left="{x - left + em}px">× {count}</b>
  </button>
{/each}

<style>
  text {
    fill: var(--ink);
    text-anchor: middle;
  }
  .failed {
    fill: var(--failed);
  }
  .failure {
    position: absolute;
    top: -1.45em;
    bottom: 0;
    outline-offset: 0;
    opacity: 1;
  }
  b {
    position: absolute;
    top: 0;
    z-index: 1;
    padding: 0 0.4em;
    transform: translateX(-50%);
    border: 1px solid var(--failed);
    border-radius: 1em;
    background: var(--failed);
    color: var(--paper);
    line-height: 1.1;
    white-space: nowrap;
  }
  .uncounted b {
    background: var(--paper);
    color: var(--failed);
    font-weight: 400;
  }
</style>
