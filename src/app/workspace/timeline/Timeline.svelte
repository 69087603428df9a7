<script lang="ts">
  /** The timeline: play, step, speed, and the track of events. */
  import type { Breakpoint, Pace } from '../../../worker/protocol.ts';
  import { formatClock, formatSpeed } from '../../ui/format-time.ts';
  import Icon from '../../ui/Icon.svelte';
  import Popover from '../../ui/Popover.svelte';
  import type { PageMessages } from '../../locales/en/page.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import Track from './Track.svelte';
  import { nameOfBranch } from './branch-lines.ts';

  const PACES: readonly Pace[] = ['explain', 0.1, 0.25, 0.5, 1, 2, 5, 10, 60, 100, 1000];
  const BREAKS: readonly (readonly [Breakpoint, keyof PageMessages])[] = [
    ['pod-failed', 'breakPodFailed'],
    ['pod-ready', 'breakPodReady'],
    ['node-not-ready', 'breakNodeNotReady'],
    ['warning-event', 'breakWarning'],
  ];

  const stateHit = $derived(world.playback.stateHit);
  const hasArmedStates = $derived(world.breakpoints.some((each) => typeof each === 'object'));
  const isBehind = $derived(world.playback.until - world.now > 50);
  // Others share a served world's present, so explain speed is offered only in its past.
  const paces = $derived(world.playback.isServed && !isBehind ? PACES.slice(1) : PACES);

  /** Whether the actual speed differs from the selected one. */
  const isPaced = $derived(
    world.playback.isPlaying && world.playback.factor !== world.playback.pace,
  );

  /** Formats slow motion as "N times slower", rounded so that it does not flicker. */
  function paceText(factor: number): string {
    if (factor >= 1 || factor <= 0) return formatSpeed(factor);
    return i18n.current.slower(formatSpeed(Number((1 / factor).toPrecision(1))));
  }

  function toggleBreak(breakpoint: Breakpoint): void {
    const without = world.breakpoints.filter((each) => each !== breakpoint);
    const has = without.length < world.breakpoints.length;
    world.setBreakpoints(has ? without : [...without, breakpoint]);
  }
</script>

<section class="timeline" aria-label={i18n.current.timeline}>
  <div class="controls">
    <button
      class="button step"
      aria-label={i18n.current.stepBack}
      title="{i18n.current.stepBack} (Shift+F8)"
      onclick={() => world.step(-1)}
    >
      <Icon name="back" />
    </button>
    <button
      class="button play"
      aria-label={world.playback.isPlaying ? i18n.current.pause : i18n.current.play}
      title={world.playback.isPlaying ? i18n.current.pause : i18n.current.play}
      onclick={world.toggle}
    >
      <Icon name={world.playback.isPlaying ? 'pause' : 'play'} />
    </button>
    <button
      class="button step"
      aria-label={i18n.current.stepForward}
      title="{i18n.current.stepForward} (F8)"
      onclick={() => world.step(1)}
    >
      <Icon name="forward" />
    </button>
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
      <b>{formatClock(world.now, 1)}</b>
      {#if isPaced}<span class="factor">{paceText(world.playback.factor)}</span>{/if}
    </output>
  </div>
  <Track />
  <div class="controls">
    {#if world.playback.isSeeking}<span class="said">{i18n.current.seeking}</span>
    {:else if stateHit}
      {#await import('../statecharts/StatePause.svelte') then { default: StatePause }}
        {#if stateHit}<StatePause hit={stateHit} />{/if}
      {/await}
    {:else if world.playback.stoppedBy}<span class="said">
        {i18n.current.stoppedBy(world.playback.stoppedBy)}
      </span>
    {:else if isBehind}
      <button
        class="button"
        aria-label={i18n.current.toNow}
        title="{i18n.current.toNow}. {world.playback.isServed
          ? i18n.current.servedPast
          : i18n.current.inPast}"
        onclick={() => world.seek(world.playback.until)}
      >
        <Icon name="latest" />
      </button>
    {/if}
    {#if world.playback.canUndo}
      <button
        class="button"
        aria-label={i18n.current.undo}
        title={i18n.current.undo}
        onclick={world.undo}
      >
        <Icon name="undo" />
      </button>
    {/if}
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
      </Popover>
    {/if}
    {#if !world.playback.isServed || hasArmedStates}
      <Popover label={i18n.current.breakpoints} icon="stop" isMarked={world.breakpoints.length > 0}>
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
          {#await import('../statecharts/ArmedStates.svelte') then { default: ArmedStates }}<ArmedStates
            />{/await}
        {/if}
      </Popover>
    {/if}
  </div>
</section>

<style>
  .timeline {
    display: flex;
    align-items: center;
    gap: var(--s3);
    min-height: 52px;
    padding: 4px var(--s3);
    background: var(--paper);
    border-top: 1px solid var(--hairline);
    min-width: 0;
  }
  .controls {
    display: flex;
    align-items: center;
    gap: 2px;
    flex: none;
  }
  .play {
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
    line-height: 1.2;
    min-width: 76px;
    text-align: right;
  }
  .clock b {
    font-weight: 600;
    font-size: var(--type-large);
  }
  .factor {
    white-space: nowrap;
    font-size: 11px;
    color: var(--quiet);
    min-height: 13px;
  }
  .when {
    color: var(--quiet);
  }
  .said {
    color: var(--quiet);
    font-size: var(--type-small);
    max-width: 220px;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  /* One row without step buttons: on a small screen the user drags the track. */
  @media (max-width: 640px), (max-width: 1000px) and (max-height: 500px) {
    .timeline {
      gap: var(--s2);
      min-height: 44px;
      padding: 0 var(--s2);
    }
    .said,
    .factor,
    .step {
      display: none;
    }
  }
</style>
