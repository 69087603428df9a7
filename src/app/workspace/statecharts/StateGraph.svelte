<script lang="ts">
  /** Draws a chart's states and arrows, with the counts and one instance's path. A state is a button. */
  import type { ChartStep, StatechartData } from '../../../worker/protocol.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { eventOf } from './describe.ts';
  import { type ChartLayout, type Edge, headOf, pathOf } from './layout.ts';
  import { layoutOf } from './layouts.ts';
  import { messages } from './messages.ts';
  import type { ChartDictionary } from './dictionary.ts';

  let {
    data,
    words,
    steps,
    armed,
    maxHeight = Infinity,
    onpoint,
    ontoggle,
  }: {
    data: StatechartData;
    words: ChartDictionary;
    /** The path to highlight. */
    steps: readonly ChartStep[];
    armed: readonly string[];
    /** With it, the drawing fills this height or the width. Otherwise it follows the font size. */
    maxHeight?: number | undefined;
    onpoint: (state: string) => void;
    ontoggle: (state: string) => void;
  } = $props();

  /** The font size for which the layout's pixels are meant. */
  const BASE_SIZE = 13;
  const MAX_SCALE = 2.4;
  /** The scale at which a state's id has 11 px. */
  const ID_SCALE = 11 / 9.5;

  let width = $state(0);
  let tenLetters = $state(130);

  const fontScale = $derived(tenLetters / 10 / BASE_SIZE);
  const limit = $derived(maxHeight < Infinity ? MAX_SCALE : fontScale);
  const scaleOf = ({ bounds }: ChartLayout): number =>
    Math.min(limit, width / bounds.width, Math.max(1, maxHeight / bounds.height));
  const isLow = $derived(
    layoutOf(data.shape, i18n.language, false).bounds.height * fontScale > maxHeight,
  );
  const narrow = $derived(layoutOf(data.shape, i18n.language, false, isLow));
  /** The wide layout has room for more labels. It is used unless that makes the text smaller. */
  const layout = $derived.by(() => {
    if (width < 1.2 * narrow.bounds.width * scaleOf(narrow)) return narrow;
    const wide = layoutOf(data.shape, i18n.language, true, isLow);
    const fits = wide.bounds.height <= Math.max(maxHeight, narrow.bounds.height);
    return fits && scaleOf(wide) >= Math.max(1, 0.9 * scaleOf(narrow)) ? wide : narrow;
  });
  const { bounds } = $derived(layout);
  const scale = $derived(scaleOf(layout));
  const hasIds = $derived(!isLow && (maxHeight === Infinity || scale >= ID_SCALE));
  const last = $derived(steps.at(-1));
  const visited = $derived(new Set(steps.flatMap(({ from, to }) => [from, to])));

  const isStepOf = ({ from, to, events }: Edge, step: ChartStep): boolean =>
    step.to === to &&
    (from === '*' ? events.includes(eventOf(data.shape, step)) : step.from === from);
  /** Arrows that join share a line, so the highlighted ones are drawn last. */
  const edges = $derived(
    layout.edges
      .map((edge) => {
        const step = steps.findLast((each) => isStepOf(edge, each));
        return { edge, step, rank: step === undefined ? 0 : step === last ? 2 : 1 };
      })
      .toSorted((a, b) => a.rank - b.rank),
  );

  const shorten = (count: number): string =>
    count < 1_000 ? String(count) : `${(count / 1_000).toFixed(count < 9_950 ? 1 : 0)}k`;
</script>

<div class="graph" bind:clientWidth={width} style:height="{bounds.height * scale}px">
  <div class="letters" bind:clientHeight={tenLetters}></div>
  <div
    class="sheet"
    role="group"
    aria-label={messages.current.states}
    style:left="{(width - bounds.width * scale) / 2}px"
    style:scale
  >
    <svg
      width={bounds.width}
      height={bounds.height}
      viewBox="{bounds.x} {bounds.y} {bounds.width} {bounds.height}"
      aria-hidden="true"
    >
      {#each edges as { edge, rank } (`${edge.from} ${edge.to}`)}
        {@const [start] = edge.points}
        <g class:taken={rank > 0} class:last={rank === 2}>
          <title>
            {edge.events
              .map((event) => `${words.event(event, edge.to).name} (${event})`)
              .join(', ')}
          </title>
          <path class="line" d={pathOf(edge.points)} />
          <path d={headOf(edge.points)} />
          {#if start && (edge.from === '' || edge.from === '*')}
            <circle class:hollow={edge.from === '*'} cx={start.x} cy={start.y + 1} r="3" />
          {/if}
        </g>
      {/each}
    </svg>
    {#each edges as { edge, step } (`${edge.from} ${edge.to}`)}
      {#if edge.label}
        {@const { x, y, width, text } = edge.label}
        <span
          class="label"
          class:taken={step}
          aria-hidden="true"
          style:left="{x - bounds.x}px"
          style:top="{y - bounds.y}px"
          style:width="{width + 4}px"
        >
          {step && edge.events.length > 1
            ? words.event(eventOf(data.shape, step), edge.to).name
            : text}
        </span>
      {/if}
    {/each}
    {#each layout.states as { id, isFinal, hasLoop, ...box } (id)}
      {@const { name, about } = words.state(id)}
      {@const count = data.counts[id] ?? 0}
      {@const entries = data.entries[id] ?? 0}
      <button
        class="state"
        class:final={isFinal}
        class:visited={visited.has(id)}
        class:current={last?.to === id}
        style:left="{box.x - bounds.x}px"
        style:top="{box.y - bounds.y}px"
        style:width="{box.width}px"
        style:height="{box.height}px"
        data-state={id}
        title={about}
        aria-label="{messages.current.describeState(name, count, entries)} {messages.current
          .pauseOnEntry}"
        aria-pressed={armed.includes(id)}
        aria-current={last?.to === id}
        onclick={() => ontoggle(id)}
        onpointerenter={() => onpoint(id)}
        onfocus={() => onpoint(id)}
      >
        <span class="top">
          <b>{name}{hasLoop ? ' ↻' : ''}</b>
          {#if entries > 0}<span class="entries number">×{shorten(entries)}</span>{/if}
        </span>
        {#if hasIds}<code>{id}</code>{/if}
        {#if count > 0}<span class="count number">{shorten(count)}</span>{/if}
        {#if armed.includes(id)}<span class="sign"></span>{/if}
      </button>
    {/each}
  </div>
</div>

<style>
  .graph {
    position: relative;
  }
  /* Measures the font size. */
  .letters {
    position: fixed;
    height: 10em;
    visibility: hidden;
  }
  .sheet {
    position: absolute;
    top: 0;
    transform-origin: 0 0;
  }
  svg {
    display: block;
    overflow: visible;
  }
  g {
    color: var(--component);
    fill: currentColor;
    stroke-width: 1.1;
  }
  .taken {
    color: var(--accent);
    stroke-width: 1.7;
  }
  .last {
    stroke-width: 2.8;
  }
  .line {
    fill: none;
    stroke: currentColor;
  }
  .hollow {
    fill: var(--paper);
    stroke: currentColor;
    stroke-width: 1.2;
  }
  .label {
    position: absolute;
    overflow: hidden;
    font-size: 11px;
    line-height: 13px;
    letter-spacing: -0.025em;
    text-rendering: geometricPrecision;
    text-overflow: ellipsis;
    white-space: nowrap;
    pointer-events: none;
  }
  .label:not(.taken) {
    color: var(--quiet);
  }
  .state {
    position: absolute;
    padding: 0 6px;
    border: 1px solid var(--rim);
    border-radius: 7px;
    background: var(--raised);
    text-align: left;
    white-space: nowrap;
  }
  .state:hover {
    border-color: var(--ink);
  }
  .final {
    box-shadow:
      inset 0 0 0 1px var(--raised),
      inset 0 0 0 2px var(--rim);
  }
  .visited {
    border-color: var(--accent);
  }
  .current {
    background: var(--accent);
    color: var(--on-accent);
  }
  .top {
    display: flex;
    justify-content: space-between;
    align-items: baseline;
    font-size: 12.5px;
    line-height: 15px;
  }
  b {
    font-weight: 600;
  }
  .entries {
    font-size: 11px;
  }
  code {
    display: block;
    font-size: 9.5px;
    line-height: 11px;
    letter-spacing: -0.03em;
  }
  .state:not(.current) :is(code, .entries) {
    color: var(--quiet);
  }
  .count,
  .sign {
    position: absolute;
    top: -11px;
    height: 15px;
    min-width: 15px;
    border-radius: 8px;
    box-shadow: 0 0 0 1px var(--paper);
  }
  .count {
    right: -5px;
    padding: 0 4px;
    background: var(--ink);
    color: var(--paper);
    font-size: 11px;
    font-weight: 700;
    line-height: 15px;
    text-align: center;
  }
  /* A pause sign. */
  .sign {
    top: -9px;
    left: -7px;
    background:
      linear-gradient(90deg, var(--paper) 2px, transparent 0 4px, var(--paper) 0) center / 6px 7px
        no-repeat,
      var(--warning);
  }
  .state[aria-pressed='true'] {
    border: 1px dashed var(--warning);
  }
</style>
