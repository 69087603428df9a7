<script lang="ts">
  /** The progress of a replay, as a line along the lower edge of the picture. */
  import type { ReplayProgress } from '../../../worker/protocol.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { can } from '../../route/capabilities.ts';
  import { stall } from '../../state/stall-recovery.ts';
  import { world } from '../../state/world.svelte.ts';
  import { formatClock } from '../../ui/format-time.ts';

  let { progress }: { progress: ReplayProgress | undefined } = $props();
</script>

{#if progress}
  {@const text = i18n.current.replayed(formatClock(progress.now), formatClock(progress.until))}
  <div class="replay number">
    <div class="label">
      <div
        role="progressbar"
        aria-label={i18n.current.seeking}
        aria-valuemin="0"
        aria-valuemax={Math.round(progress.until)}
        aria-valuenow={Math.round(progress.now)}
        aria-valuetext={text}
      >
        {text}
      </div>
      {#if progress.runaway && can.openSessions}
        {@const { runaway } = progress}
        <span>{i18n.current.runawayReplayed(runaway.workload)}</span>
        <button onclick={() => world.goBackBefore(runaway)}>{i18n.current.goBackBefore}</button>
      {/if}
      {#if progress && stall.canCancel}
        <button onclick={stall.cancelOpening}>{i18n.current.cancel}</button>
      {/if}
    </div>
    <div class="done" style:width="{(100 * progress.now) / progress.until}%"></div>
  </div>
{/if}

<style>
  .replay {
    position: absolute;
    inset: auto 0 0;
    color: var(--quiet);
    font-size: var(--type-small);
    pointer-events: none;
    z-index: 10;
  }
  .label {
    display: flex;
    flex-wrap: wrap;
    gap: 0 10px;
    width: fit-content;
    padding: 0 12px;
    background: var(--paper);
  }
  button {
    text-decoration: underline;
    pointer-events: auto;
  }
  /* No transition: drawing it would take CPU time from the replay. */
  .done {
    height: 2px;
    background: var(--accent);
  }
</style>
