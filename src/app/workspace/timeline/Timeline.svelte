<script lang="ts">
  /** The playback bar: play, step, speed, the clock, the narration and the timeline's track. */
  import { can } from '../../route/capabilities.ts';
  import type { Breakpoint } from '../../../worker/protocol.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import { formatClock, formatSpeed } from '../../ui/format-time.ts';
  import Button from '../../ui/Button.svelte';
  import Popover from '../../ui/Popover.svelte';
  import type { PageMessages } from '../../locales/en/page.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { guide } from '../guide.ts';
  import { currentHolds } from '../holds/holds.ts';
  import { nameOfBranch } from './branch-lines.ts';
  import { listPaces } from './paces.ts';
  import { hasChart } from '../traffic/chart-state.svelte.ts';
  import { shows } from '../layout/controls.ts';

  let { isPresenting = false }: { isPresenting?: boolean } = $props();

  /** Below this width in pixels, the speed goes under the clock. */
  const COMPACT = 900;
  /** Below this width, the rarer buttons show only while the narration's list is open. */
  const SMALL = 620;
  const BREAKS: readonly (readonly [Breakpoint, keyof PageMessages])[] = [
    ['pod-failed', 'breakPodFailed'],
    ['pod-ready', 'breakPodReady'],
    ['node-not-ready', 'breakNodeNotReady'],
    ['warning-event', 'breakWarning'],
  ];

  let width = $state(innerWidth);
  let isListOpen = $state(false);
  const isSmall = $derived(width < SMALL && !isPresenting);
  const stateHit = $derived(world.playback.stateHit);
  const hasArmedStates = $derived(world.breakpoints.some((each) => typeof each === 'object'));
  const isAnyHeld = $derived(currentHolds().length > 0);
  const clock = $derived(formatClock(world.now, 1));
  const isBehind = $derived(world.playback.until - world.now > 50);
  const hasTime = $derived(shows('time') || lifecycle.isInPast || hasChart());
  // Others share a served world's present, so explain speed is offered only in its past.
  const paces = $derived(listPaces(world.playback.pace, !world.playback.isServed || isBehind));

  /** Whether the actual speed differs from the selected one. */
  const isPaced = $derived(
    world.playback.isPlaying && world.playback.factor !== world.playback.pace,
  );

  /** Formats the actual speed, rounded so that it does not flicker. Real speed has no text. */
  function paceText(factor: number): string {
    const times = Number((1 / factor).toPrecision(1));
    if (times === 1 || factor <= 0) return '';
    return times > 1 ? i18n.current.slower(formatSpeed(times)) : formatSpeed(factor);
  }

  function toggleBreak(breakpoint: Breakpoint): void {
    const without = world.breakpoints.filter((each) => each !== breakpoint);
    const has = without.length < world.breakpoints.length;
    world.setBreakpoints(has ? without : [...without, breakpoint]);
  }
</script>

<section
  class="timeline"
  class:compact={width < COMPACT}
  class:small={isSmall}
  class:folded={isSmall && !isListOpen}
  class:projected={isPresenting}
  aria-label={i18n.current.timeline}
  bind:clientWidth={width}
>
  {#if world.playback.experiment && can.openSessions}
    <Lazy load={() => import('../experiments/ExperimentBar.svelte')} />
  {/if}
  {#if world.playback.branches.length > 1 || hasChart()}
    <Lazy load={() => import('../what-if/WhatIf.svelte')} />
  {/if}
  {#if isAnyHeld}<Lazy load={() => import('../holds/HoldBar.svelte')} />{/if}
  <div class="playback">
    <div class="controls">
      {#if hasTime}
        <Button
          class="step"
          icon="back"
          aria-label={i18n.current.stepBack}
          title="{i18n.current.stepBack} (Shift+F8)"
          onclick={() => world.step(-1)}
        />
      {/if}
      <Button
        class="play"
        icon={world.playback.isPlaying ? 'pause' : 'play'}
        label={world.playback.isPlaying ? i18n.current.pause : i18n.current.play}
        onclick={world.toggle}
      />
      {#if hasTime}
        <Button
          class="step"
          icon="forward"
          aria-label={i18n.current.stepForward}
          title="{i18n.current.stepForward} (F8)"
          onclick={() => world.step(1)}
        />
      {/if}
    </div>
    {#if hasTime}
      <div class="time">
        <label class="pace" title={i18n.current.explainHint}>
          <span class="unseen">{i18n.current.speed}</span>
          <select
            value={String(world.playback.pace)}
            onchange={(event) => {
              const { value } = event.currentTarget;
              world.setPace(value === 'explain' ? 'explain' : Number(value));
            }}
          >
            {#each paces as pace (pace)}
              <option value={String(pace)}>
                {pace === 'explain' ? i18n.current.explainSpeed : formatSpeed(pace)}
              </option>
            {/each}
          </select>
        </label>
        <output class="clock number" aria-live="off" aria-label={i18n.current.simulatedTime}>
          <b>
            {clock.slice(0, -2)}<span class:resting={world.playback.isResting}>
              {clock.slice(-2)}
            </span>
          </b>
          {#if isPaced}<span class="factor">{paceText(world.playback.factor)}</span>{/if}
        </output>
      </div>
      <Lazy load={() => import('./Track.svelte')} />
    {/if}
    <div class="narration">
      {#if !isPresenting && !lifecycle.isDemo && (lifecycle.hasStarted || lifecycle.snapshot || guide.current.step)}
        {#await import('../narration/Narration.svelte') then { default: Narration }}
          <Narration bind:isOpen={isListOpen} {isSmall} />
        {/await}
      {/if}
    </div>
    <div class="controls">
      {#if world.playback.isSeeking && !(lifecycle.isScrubbing && world.playback.isKept)}
        <span class="said">{i18n.current.seeking}</span>
      {/if}
      {#if stateHit && !world.playback.isSeeking}
        {#await import('../statecharts/StatePause.svelte') then { default: StatePause }}
          {#if stateHit}<StatePause hit={stateHit} />{/if}
        {/await}
      {:else if world.playback.stoppedBy && !world.playback.isSeeking}<span class="said">
          {i18n.current.stoppedBy(world.playback.stoppedBy)}
        </span>
      {:else if isBehind && (world.playback.isKept || !world.playback.isSeeking)}
        <Button
          icon="latest"
          aria-label={i18n.current.toNow}
          title="{i18n.current.toNow}. {world.playback.isServed
            ? i18n.current.servedPast
            : i18n.current.inPast}"
          onclick={() => world.seek(world.playback.until)}
        />
      {/if}
      {#if world.playback.canUndo && !lifecycle.isDemo}
        <Button icon="undo" label={i18n.current.undo} onclick={world.undo} />
      {/if}
    </div>
    <div class="controls rare">
      {#if world.playback.branches.length > 1}
        <Popover label={i18n.current.branches} icon="branch">
          <h3>{i18n.current.branches}</h3>
          {#each world.playback.branches as branch (branch.id)}
            {@const isHere = branch.id === world.playback.branch}
            <button
              class="item"
              aria-current={isHere}
              onclick={() => void world.switchBranch(branch.id)}
            >
              <span class="when number">{formatClock(branch.forkedAt)}</span>
              <code>{nameOfBranch(branch, i18n.current)}</code>
              {#if isHere}<small>{i18n.current.branchHere}</small>{/if}
            </button>
          {/each}
          <Lazy load={() => import('../what-if/BranchActions.svelte')} />
        </Popover>
      {/if}
      {#if (hasTime && !world.playback.isServed) || hasArmedStates}
        <Popover
          label={i18n.current.breakpoints}
          icon="stop"
          isMarked={world.breakpoints.length > 0}
        >
          <h3>{i18n.current.breakpoints}</h3>
          {#each world.playback.isServed ? [] : BREAKS as [breakpoint, word] (breakpoint)}
            <label class="item">
              <input
                type="checkbox"
                checked={world.breakpoints.includes(breakpoint)}
                onchange={() => toggleBreak(breakpoint)}
              />
              <span>{i18n.current[word]}</span>
            </label>
          {/each}
          {#if hasArmedStates}
            <Lazy load={() => import('../statecharts/ArmedStates.svelte')} />
          {/if}
        </Popover>
      {/if}
    </div>
  </div>
  {#if isPresenting}
    <Lazy load={() => import('../narration/CurrentSentence.svelte')} />
  {/if}
</section>

<style>
  .timeline {
    --lines: 2;
    position: relative;
    flex: none;
    min-width: 0;
    background: var(--paper);
  }
  .playback {
    position: relative;
    display: flex;
    align-items: center;
    height: 46px;
    /* The track lies in the upper padding. */
    padding: 10px 3px 3px 6px;
    border-top: 1px solid var(--hairline);
    background: var(--paper);
  }
  .controls,
  .time {
    display: flex;
    align-items: center;
    flex: none;
  }
  .controls > :global(.button) {
    padding: 0;
  }
  .narration {
    display: flex;
    flex: 1;
    align-items: center;
    gap: var(--s1);
    min-width: 0;
    margin-left: var(--s2);
    font-size: 14px;
    line-height: 16px;
  }
  .controls > :global(.play) {
    color: var(--accent);
  }
  select {
    field-sizing: content;
    height: 28px;
    padding: 0 4px;
    background: transparent;
    border: 0;
    border-radius: 7px;
    color: var(--ink);
    cursor: pointer;
  }
  select option {
    background: var(--raised);
    color: var(--ink);
  }
  .clock {
    display: inline-flex;
    flex-direction: column;
    min-width: 72px;
    line-height: 16px;
    text-align: center;
  }
  .clock b {
    font-weight: 600;
    font-size: var(--type-large);
  }
  /* The tenths keep their room, so that the seconds do not move. */
  .resting {
    visibility: hidden;
  }
  .factor {
    white-space: nowrap;
    font-size: 11px;
    color: var(--quiet);
    line-height: 12px;
  }
  .when {
    color: var(--quiet);
  }
  .said {
    color: var(--quiet);
    font-size: var(--type-small);
    max-width: 170px;
    max-height: 30px;
    margin: 0 var(--s1);
    line-height: 15px;
    overflow: hidden;
  }

  .compact .time {
    position: relative;
    width: 68px;
    height: 32px;
  }
  /* The whole box, with the clock on it, opens the list of speeds. */
  .compact select {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    padding: 16px 0 0;
    color: var(--quiet);
    font-size: var(--type-small);
    line-height: 14px;
  }
  .compact .clock {
    align-self: start;
    min-width: 0;
    padding: 1px 0 0 4px;
  }
  .compact .clock b,
  .compact .narration {
    font-size: var(--type);
  }
  .small .narration {
    gap: 0;
    margin-left: var(--s1);
    font-size: var(--type-small);
  }
  /* The rarer buttons take the sentence's place, so that the others do not move. */
  .small :is(.narration, .narration + .controls) {
    order: 1;
  }
  .compact .factor,
  .small .said,
  .small .controls > :global(.step),
  .folded .rare {
    display: none;
  }
  @media (--phone) {
    /* The height must not depend on the measured width: that would be a ResizeObserver loop. */
    .timeline:not(.projected) .playback {
      height: 56px;
    }
    .small .playback {
      --lines: 3;
      padding-left: 2px;
    }
    .small .narration {
      line-height: 14px;
    }
    :global(.stacked) .timeline .playback {
      --lines: 2;
      height: 43px;
      padding-bottom: 0;
    }
  }

  /* On a projector the sentence has the whole bar, and the controls appear above it. */
  .projected {
    min-height: 14px;
    border-top: 1px solid var(--hairline);
  }
  .projected > :global(.line) {
    height: calc(2.6em + 14px);
    padding: 0 18px;
    font-size: calc(1.17 * var(--letter, 14px));
    line-height: 1.3;
  }
  .projected .playback {
    position: absolute;
    inset: auto 0 100%;
    opacity: 0;
    pointer-events: none;
    transition: opacity 200ms var(--ease);
    z-index: 8;
  }
  .projected:is(:hover, :focus-within) .playback {
    opacity: 1;
    pointer-events: auto;
  }
  /* A handle that shows where they appear. */
  .projected::before {
    content: '';
    position: absolute;
    top: 3px;
    left: calc(50% - 28px);
    width: 56px;
    height: 4px;
    border-radius: 2px;
    background: var(--rim);
    opacity: 0.6;
  }
</style>
