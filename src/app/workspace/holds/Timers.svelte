<script lang="ts" module>
  export interface Timer {
    /** Says what happens when it ends. */
    readonly what: string;
    readonly subject?: string;
    readonly dueAt: number;
  }
</script>

<script lang="ts">
  /** Lists running timers, soonest first. A click on one skips to its end. */
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import Icon from '../../ui/Icon.svelte';
  import { maySkip } from './holds.ts';
  import { messages } from './messages.ts';

  let { timers }: { timers: readonly Timer[] } = $props();

  const MAX_TIMERS = 3;

  const running = $derived(
    timers
      .filter(({ dueAt }) => dueAt > world.now)
      .toSorted((a, b) => a.dueAt - b.dueAt)
      .slice(0, MAX_TIMERS),
  );
</script>

{#snippet line({ what, subject, dueAt }: Timer)}
  <span class="what">
    {#if subject}<code>{subject}</code>{' '}{/if}{what}
  </span>
  <span class="number">{i18n.current.timeLeft(formatClock(dueAt - world.now + 999))}</span>
{/snippet}

{#if running.length > 0}
  <ul aria-label={messages.current.timers}>
    {#each running as timer, index (index)}
      <li>
        {#if maySkip()}
          <button
            class="timer"
            title={messages.current.skipTo(timer.what)}
            onclick={() => world.skipTo(timer.dueAt)}
          >
            {@render line(timer)}<Icon name="latest" />
          </button>
        {:else}<div class="timer">{@render line(timer)}</div>{/if}
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    display: grid;
    gap: 2px;
    margin: 4px 0;
    padding: 0;
    list-style: none;
    font-size: 0.94em;
  }
  .timer {
    display: flex;
    align-items: center;
    gap: 0.6em;
    width: 100%;
    min-height: 26px;
    padding: 1px 0.5em;
    border: 1px solid var(--rim);
    border-radius: 6px;
    text-align: left;
  }
  button:hover {
    background: color-mix(in srgb, var(--ink) 9%, transparent);
  }
  .what {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .number {
    color: var(--quiet);
    white-space: nowrap;
  }
  button :global(svg) {
    flex: none;
    width: 14px;
    height: 14px;
    fill: none;
    stroke: currentColor;
  }
</style>
