<script lang="ts">
  /**
   * The timeline's track: a strip with ticks, and a handle for dragging and keys. While it is in
   * use, the times, the other branches and a preview appear above it.
   */
  import { onDestroy } from 'svelte';
  import type { Branch, ClusterPreview, Tick } from '../../../worker/protocol.ts';
  import { lifecycle, holdWhileScrubbing } from '../../state/lifecycle.svelte.ts';
  import { LiveQuery } from '../../state/live-query.svelte.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import { formatClock } from '../../ui/format-time.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { bucketsOf, shapesOf } from './buckets.ts';
  import { marksOf, timeScale } from './scale.ts';
  import { finishAnimations, muteLiveRegions } from './quiet-page.ts';
  import { Scrubber } from './scrubber.ts';
  import type BranchLines from './BranchLines.svelte';
  import { BEND, LANE, RULER, nameOfBranch, layOutBranches } from './branch-lines.ts';

  let width = $state(600);
  let peekX = $state<number | undefined>();
  let peekedBranch = $state.raw<Branch | undefined>();
  let previewAt = $state<number | false>(false);
  let hasKeyboardFocus = $state(false);
  let isHovered = $state(false);
  let isDragging = $state(false);
  /** The time that the pointer or the keys have chosen, until the world is there. */
  let target = $state<number | undefined>();
  const scrubber = new Scrubber(world, (at) => (target = at));
  let ticks = $state.raw<readonly Tick[]>([]);
  let from = $state(0);
  let until = $state(1);
  let timer: ReturnType<typeof setTimeout> | undefined;
  let slider: HTMLElement;
  let branchList = $state<BranchLines | undefined>();

  const PAD = 8;
  const RAIL = 9;
  const HEIGHT = 14;
  /** Real ms between two redraws. Many ticks take longer to draw, and add to it. */
  const REFRESH_MS = 160;
  /** How long the pointer must rest before a preview is requested. */
  const REST_MS = 60;
  /** Further branches appear only in the list. */
  const MAX_BRANCH_LINES = 4;

  const query = new LiveQuery({
    about: () => previewAt,
    ask: (director, at) => director.preview(at),
    follows: 'nothing',
    delayMs: REST_MS,
  });
  /** The last preview stays while the pointer moves on. */
  let preview = $state.raw<ClusterPreview>();
  $effect(() => {
    if (previewAt === false || !query.isStale) preview = query.current;
  });

  let isGone = false;
  onDestroy(() => {
    isGone = true;
    release();
  });
  $effect(() => (lifecycle.isScrubbing ? muteLiveRegions() : undefined));
  $effect(() => {
    void world.resets;
    if (lifecycle.isPreviewing) requestAnimationFrame(finishAnimations);
  });

  $effect(() => {
    // The scale stays as it is under a dragging pointer.
    if (isDragging) return;
    void [world.now, world.version, world.playback.until, width];
    timer ??= setTimeout(
      () => {
        timer = undefined;
        if (isDragging || isGone) return;
        ({ from, until } = ends());
        ticks = world.model.ticks.filter((tick) => tick.at >= from && tick.at <= until);
        // The scale changes under a resting pointer as the timeline grows.
        const moved = peekX === undefined ? 0 : scale.toTime(peekX) - (preview?.at ?? 0);
        if (Math.abs(moved) > 500) requestPreview(peekX);
      },
      REFRESH_MS + Math.min(400, world.model.ticks.length / 4),
    );
  });

  function ends(): { from: number; until: number } {
    const first = Math.min(world.playback.openAt, world.now);
    return { from: first, until: Math.max(world.playback.until, world.now, first + 1) };
  }

  const room = $derived(Math.max(40, width - 2 * PAD));
  const others = $derived.by(
    holdWhileScrubbing(() =>
      world.playback.branches
        .filter((branch) => branch.id !== world.playback.branch)
        .slice(-MAX_BRANCH_LINES),
    ),
  );
  /** The right end of the scale. Other branches may be longer than this one. */
  const end = $derived(Math.max(until, ...others.map((branch) => branch.until)));
  const scale = $derived.by(() => {
    const moments = ticks.map((tick) => tick.at);
    const ends = others.flatMap(({ forkedAt, done }) => [forkedAt, ...done.map(({ at }) => at)]);
    const all = others.length === 0 ? moments : [...moments, until, ...ends].sort((a, b) => a - b);
    return timeScale(all, { from, until: end }, room);
  });
  const buckets = $derived(bucketsOf(ticks, scale));
  const shapes = $derived(shapesOf(buckets, RAIL));
  const strands = $derived(layOutBranches(others, scale, room, widthOf));
  const signs = $derived(
    marksOf(scale, end, room).filter((at) =>
      strands.every((strand) => Math.abs(scale.toX(at) - strand.from - BEND / 2) > 26),
    ),
  );
  const lanes = $derived(Math.max(0, ...strands.map((strand) => strand.lane + 1)));
  const handle = $derived(Math.round(scale.toX(target ?? world.now)));
  const peeked = $derived(peekX === undefined ? undefined : peekAt(peekX));

  /** Estimates the width of a branch's name in the 11 px mono font. */
  function widthOf(branch: Branch): number {
    return nameOfBranch(branch, i18n.current).length * 6.7 + 11;
  }

  const peekLeft = (x: number): number => Math.max(PAD, Math.min(x - 80, width - 300));

  function peekAt(x: number): { at: number; ticks: readonly Tick[] } {
    const near = buckets.filter((bucket) => Math.abs(bucket.x - x) <= 5);
    const at = Math.min(until, scale.toTime(x));
    return { at, ticks: near.flatMap((bucket) => bucket.ticks) };
  }

  /** Requests a preview for a position once the pointer rests. */
  function requestPreview(x: number | undefined): void {
    peekX = x;
    previewAt = x !== undefined && !isDragging && Math.min(until, scale.toTime(x));
  }

  function xOf(event: PointerEvent): number {
    const rect = (event.currentTarget as Element).getBoundingClientRect();
    return Math.min(room, Math.max(0, event.clientX - rect.left - PAD));
  }

  function dragTo(event: PointerEvent): void {
    const at = scale.toTime(xOf(event));
    // The drawn end lags a little behind the present.
    scrubber.moveTo(at > until - 1 ? ends().until : Math.round(at));
  }

  function release(): void {
    isDragging = false;
    scrubber.release();
  }

  function press(event: KeyboardEvent): void {
    // The drawn range lags a little behind the simulation, so use the current one.
    const { from: first, until: last } = ends();
    const far = event.shiftKey ? 10_000 : 1_000;
    const now = target ?? world.now;
    const moves: Record<string, number> = {
      ArrowLeft: now - far,
      ArrowRight: now + far,
      PageDown: now - 60_000,
      PageUp: now + 60_000,
      Home: first,
      End: last,
    };
    const at = moves[event.key];
    if (at === undefined && event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
    event.preventDefault();
    event.stopPropagation();
    if (at === undefined) return branchList?.focus();
    const wanted = Math.min(last, Math.max(first, at));
    if (event.repeat) scrubber.moveTo(wanted);
    else void scrubber.seek(wanted);
  }
</script>

<div
  class="track"
  role="presentation"
  class:open={isDragging || hasKeyboardFocus}
  bind:clientWidth={width}
  style:--above="{RULER + lanes * LANE + 2}px"
  onfocusin={({ target }) => (hasKeyboardFocus = (target as Element).matches(':focus-visible'))}
  onpointerenter={() => (isHovered = true)}
  onpointerleave={() => (isHovered = false)}
  onfocusout={() => (hasKeyboardFocus = false)}
>
  <div class="ruler number" class:branched={lanes > 0} aria-hidden="true">
    {#each isHovered || isDragging || hasKeyboardFocus ? signs : [] as at (at)}
      <span style:left="{Math.max(18, PAD + Math.round(scale.toX(at)))}px">{formatClock(at)}</span>
    {/each}
  </div>
  <div
    class="slider"
    role="slider"
    tabindex="0"
    aria-label={i18n.current.position}
    aria-valuemin={Math.round(from)}
    aria-valuemax={Math.round(until)}
    aria-valuenow={Math.round(world.now)}
    aria-valuetext={formatClock(world.now, 1)}
    bind:this={slider}
    onkeydown={press}
    onkeyup={() => isDragging || release()}
    onblur={() => isDragging || release()}
    onpointerdown={(event) => {
      if (event.button !== 0 || !event.isPrimary) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      isDragging = true;
      requestPreview(undefined);
      dragTo(event);
    }}
    onpointermove={(event) => {
      if (isDragging && event.isPrimary) dragTo(event);
      else if (event.pointerType === 'mouse') requestPreview(xOf(event));
    }}
    onpointerup={release}
    onpointercancel={release}
    onlostpointercapture={release}
    onpointerleave={() => requestPreview(undefined)}
  >
    <svg {width} height={HEIGHT} aria-hidden="true">
      <g transform="translate({PAD},0)">
        <path class="rail" d="M0 {RAIL}H{Math.round(scale.toX(until))}" />
        <path class="played" d="M0 {RAIL}H{handle}" />
        {#each strands as strand (strand.branch.id)}
          <circle class="fork" cx={strand.from} cy={RAIL} r="3" />
        {/each}
        {#each shapes as { kind, d } (kind)}
          <path class="tick" data-kind={kind} {d} />
        {/each}
        <circle class="handle" cx={handle} cy={RAIL} r="5" />
        {#if peekX !== undefined}<path class="cursor" d="M{peekX} 0V{HEIGHT}" />{/if}
      </g>
    </svg>
  </div>
  {#if strands.length > 0}
    <div class="strands" style:left="{PAD}px" style:width="{room}px">
      {#await import('./BranchLines.svelte') then { default: Lines }}
        <Lines
          bind:this={branchList}
          {strands}
          {scale}
          rail={RAIL}
          onpeek={(branch) => (peekedBranch = branch)}
          onleave={() => slider.focus()}
        />
      {/await}
    </div>
  {/if}
  {#if peeked}
    <div class="peek" style:left="{peekLeft(peekX ?? 0)}px">
      <Lazy load={() => import('./Preview.svelte')} at={peeked.at} ticks={peeked.ticks} {preview} />
    </div>
  {:else if peekedBranch}
    {@const x = scale.toX(peekedBranch.forkedAt)}
    <div class="peek" style:left="{peekLeft(x)}px">
      {#each peekedBranch.done as action, index (index)}
        <div class="action"><span class="number">{formatClock(action.at)}</span> {action.what}</div>
      {/each}
      <small>{i18n.current.branchGo}</small>
    </div>
  {/if}
</div>

<style>
  .track {
    position: absolute;
    inset: -2px 0 auto;
  }
  .slider {
    position: relative;
    outline-offset: -2px;
    cursor: ew-resize;
    touch-action: none;
    user-select: none;
  }
  @media (pointer: coarse) {
    .slider::before {
      content: '';
      position: absolute;
      inset: -10px 0 -2px;
    }
  }
  .ruler,
  .strands {
    position: absolute;
    opacity: 0;
    pointer-events: none;
    z-index: 19;
  }
  .ruler {
    inset: auto 0 100%;
    height: var(--above);
    border-top: 1px solid var(--hairline);
    background: var(--paper);
    color: var(--quiet);
    font-size: 11px;
  }
  .ruler span {
    position: absolute;
    bottom: 0;
    transform: translateX(-50%);
  }
  .strands {
    top: 0;
    height: 1px;
  }
  .open :is(.ruler, .strands) {
    opacity: 1;
  }
  @media (hover: hover) {
    .track:hover :is(.ruler, .strands) {
      opacity: 1;
      /* A pointer that only crosses the track does not show them. */
      transition: opacity 150ms var(--ease) 120ms;
    }
    .track:is(:hover, .open) :is(.branched, .strands) {
      pointer-events: auto;
    }
  }
  svg {
    display: block;
    overflow: visible;
  }
  path {
    fill: none;
    stroke-width: 1.5;
  }
  .rail {
    stroke: var(--hairline);
    stroke-width: 2;
  }
  .played {
    stroke: var(--accent);
    stroke-width: 2;
    opacity: 0.5;
  }
  .fork {
    fill: var(--paper);
    stroke: var(--quiet);
    stroke-width: 1.5;
  }
  .handle {
    fill: var(--accent);
    stroke: var(--paper);
    stroke-width: 2;
  }
  .cursor {
    stroke: var(--quiet);
    stroke-dasharray: 2 3;
  }
  path.tick {
    stroke: var(--waiting);
  }
  path.tick[data-kind='input'] {
    stroke: var(--ink);
    fill: var(--ink);
    stroke-width: 1;
  }
  path.tick[data-kind='ready'],
  path.tick[data-kind='node'] {
    stroke: var(--ready);
  }
  path.tick[data-kind='deleted'] {
    stroke: var(--leaving);
  }
  path.tick[data-kind='warning'] {
    stroke: var(--warning);
  }
  path.tick[data-kind='failed'],
  path.tick[data-kind='fault'] {
    stroke: var(--failed);
    stroke-width: 2;
  }
  .peek {
    position: absolute;
    bottom: calc(100% + var(--above) + 4px);
    margin-right: 8px;
    max-width: min(380px, 90vw);
    padding: 6px 10px;
    border-radius: var(--radius);
    background: var(--raised);
    border: 1px solid var(--hairline);
    box-shadow: 0 6px 20px var(--shade);
    font-size: var(--type-small);
    pointer-events: none;
    z-index: 20;
  }
  .action {
    font-family: var(--mono);
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .action span,
  small {
    color: var(--quiet);
    font-size: inherit;
  }
</style>
