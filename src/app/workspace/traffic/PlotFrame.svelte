<script lang="ts">
  /** One plot's axes, vertical lines and tooltip. Above the drawing is a free row for labels. */
  import type { Snippet } from 'svelte';
  import Floating from '../../ui/Floating.svelte';
  import { formatClock } from '../../ui/format-time.ts';
  import { columnsOf } from './chart-layout.ts';
  import IntervalNumbers from './IntervalNumbers.svelte';
  import { trafficMessages } from './messages.ts';
  import type { ChartData, PlotArea } from './plot.ts';
  import { chartScale, roundTimes } from './time-axis.ts';

  interface Props {
    data: ChartData;
    title: string;
    /** The top of the vertical axis. */
    limit: number;
    format: (value: number) => string;
    /** Whether the markers and the period's start have their names. */
    hasNames?: boolean;
    children: Snippet<[PlotArea]>;
  }

  let { data, title, limit, format, hasNames = false, children }: Props = $props();

  let width = $state(0);
  let height = $state(0);
  let em = $state(11);
  let nameWidth = $state(0);
  let pointer = $state.raw<{ x: number; anchor: DOMRectInit }>();

  const words = $derived(trafficMessages.current);
  const { from, until, period, now, markers = [], breaks = [] } = $derived(data);
  const scale = $derived(chartScale(data, width));
  const xOf = (at: number): number => Math.round(scale.toX(at));
  const toY = (value: number): number => height * (1 - Math.min(1, value / limit));
  const columns = $derived(columnsOf(data.buckets, data, scale));
  const flags = $derived(
    markers
      .filter(({ at }) => at >= from && at <= until)
      .map(({ at, label }) => ({ x: xOf(at), label })),
  );
  const hasFlags = $derived(hasNames && markers.some(({ label }) => label));
  const start = $derived.by(() => {
    if (
      !period ||
      period.scope === 'session' ||
      period.since < from + 1_000 ||
      period.since > until
    )
      return undefined;
    const x = xOf(period.since);
    return { x, name: words.starts[period.scope], left: x + nameWidth > width ? x - nameWidth : x };
  });
  const times = $derived(
    roundTimes(data, width, 4.6 * em).filter(
      (at) =>
        !hasNames || !start || xOf(at) < start.left - 3.4 * em || xOf(at) > start.left + nameWidth,
    ),
  );
  const playhead = $derived(now === undefined ? undefined : xOf(now));
  const lines = $derived(
    [...flags.map(({ x }) => x), start?.x, playhead].filter((x) => x !== undefined),
  );
  const pointed = $derived(
    columns.find(({ left, right }) => pointer && pointer.x >= left && pointer.x <= right),
  );

  function point({ clientX, currentTarget }: PointerEvent): void {
    const box = (currentTarget as Element).getBoundingClientRect();
    pointer = { x: clientX - box.x, anchor: { x: clientX - em, y: box.y, width: 2 * em, height } };
  }
</script>

<div class="plot" class:flagged={hasFlags}>
  <span class="axis-title" bind:clientWidth={em}>{title}</span>
  <div
    class="area"
    role="presentation"
    bind:clientWidth={width}
    bind:clientHeight={height}
    onpointerdown={point}
    onpointermove={point}
    onpointerleave={() => (pointer = undefined)}
  >
    <svg aria-hidden="true">
      {#each height > 4.5 * em ? [0, limit / 2, limit] : [0, limit] as value, index (index)}
        {@const y = Math.round(toY(value)) + 0.5}
        <path d="M-3 {y}H{value > 0 ? 0 : width}" />
        <text class:limit={value > 0} x="-5" {y} dy={value > 0 ? '0.35em' : 0} text-anchor="end">
          {value > 0 ? format(value) : 0}
        </text>
      {/each}
      <path d="M-0.5 0V{height}" />
      <text x="-5" y={height} dy="1.15em" text-anchor="end">{words.time}</text>
      {#each times as at (at)}
        <path d="M{xOf(at) + 0.5} {height}v5" />
        <text x={xOf(at) + 3} y={height} dy="1.15em">{formatClock(at)}</text>
      {/each}
    </svg>
    {@render children({ width, height, em, scale, columns, lines, toY })}
    <svg aria-hidden="true">
      {#if playhead !== undefined}
        <path class="future" d="M{playhead} -1H{width + 1}V{height}H{playhead}z" />
        <path d="M{playhead + 0.5} 0V{height}" />
      {/if}
      {#each breaks as gap, index (index)}
        <path class="break" d="M{xOf((gap.from + gap.until) / 2) - 4} {height + 3}l4 -8m4 0l-4 8" />
      {/each}
      <path class="marker" d={flags.map(({ x }) => `M${x + 0.5} 0V${height}`).join('')} />
      {#if start}<path class="start" d="M{start.x} 0V{height + (hasNames ? 1.2 * em : 0)}" />{/if}
      {#if pointed}<path
          class="interval"
          d="M{pointed.left} 0H{pointed.right}V{height}H{pointed.left}z"
        />{/if}
    </svg>
    {#if start && hasNames}<b style:left="{start.left}px" bind:offsetWidth={nameWidth}>
        {start.name}
      </b>{/if}
    {#each hasFlags ? flags : [] as { x, label }, index (index)}
      <code
        class="flag"
        style:left="{x}px"
        style:max-width="{(flags[index + 1]?.x ?? width) - x}px"
      >
        {label}
      </code>
    {/each}
    {#if pointer && pointed}
      {@const { x, anchor } = pointer}
      <Floating role="tooltip" {anchor} placement="right-start">
        <IntervalNumbers bucket={pointed.bucket} versions={data.versions} />
        {#each flags
          .filter((flag) => Math.abs(flag.x - x) <= em)
          .slice(0, 4) as { label }, index (index)}<code>{label}</code>{/each}
        {#if breaks.some((gap) => x >= xOf(gap.from) && x <= xOf(gap.until))}<div>
            {words.shortened}
          </div>{/if}
      </Floating>
    {/if}
  </div>
</div>

<style>
  .plot {
    position: relative;
  }
  .axis-title {
    position: absolute;
    inset: 0 auto 0.6em 0;
    width: 1em;
    line-height: 1;
    text-align: center;
    white-space: nowrap;
    writing-mode: vertical-rl;
  }
  .axis-title:not(:lang(zh)) {
    rotate: 180deg;
  }
  .area {
    position: absolute;
    inset: 1.45em 0 1.45em var(--axis-width, 5.4em);
    touch-action: pan-y;
  }
  .flagged .area {
    top: 2.9em;
  }
  /* A low chart has its shapes and the counts of failures, and leaves the axes to the details. */
  @container traffic (height < 60px) {
    .area {
      inset: 1.3em 0 1px 6.4em;
    }
    .plot .axis-title {
      inset: auto auto 2px 0;
      text-align: left;
      writing-mode: horizontal-tb;
      rotate: none;
    }
    b,
    text:not(.limit) {
      visibility: hidden;
    }
  }
  .area :global(svg) {
    position: absolute;
    width: 100%;
    height: 100%;
    overflow: visible;
    contain: size layout;
    pointer-events: none;
    shape-rendering: crispEdges;
  }
  text {
    fill: var(--quiet);
  }
  path {
    fill: none;
    stroke: var(--rim);
  }
  .break {
    stroke: var(--ink);
    shape-rendering: auto;
  }
  .marker {
    stroke: var(--ink);
    stroke-dasharray: 2 2;
  }
  .start {
    stroke: var(--accent);
    stroke-width: 2;
    stroke-dasharray: 5 2;
  }
  .future {
    fill: var(--paper);
    fill-opacity: 0.55;
    stroke: none;
  }
  .interval {
    fill: var(--ink);
    fill-opacity: 0.15;
    stroke: none;
  }
  b {
    position: absolute;
    top: 100%;
    padding: 0 0.4em;
    color: var(--accent);
    font-weight: 600;
    line-height: 1.5;
    white-space: nowrap;
  }
  code {
    display: block;
    overflow: hidden;
    font-size: inherit;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .flag {
    position: absolute;
    top: -2.9em;
    border-left: 1px solid var(--ink);
    line-height: 1.4;
    text-indent: 3px;
  }
  .area > :global([role='tooltip']) {
    width: 270px;
    padding-inline: 10px;
    font-size: var(--type-small);
    pointer-events: none;
  }
</style>
