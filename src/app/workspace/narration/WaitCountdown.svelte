<script lang="ts">
  /** The time left in a wait, such as an image pull, a back-off or an eviction. */
  import type { Activity } from '../../../worker/protocol.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import { maySkip } from '../holds/holds.ts';
  import { world } from '../../state/world.svelte.ts';

  let { activity, isStacked = false }: { activity: Activity; isStacked?: boolean } = $props();

  /** The bar moves in this many steps, so that most frames need not paint it. */
  const STEPS = 60;

  const left = $derived((activity.dueAt ?? 0) - world.now);
  const share = $derived(Math.ceil((STEPS * left) / ((activity.dueAt ?? 0) - activity.at)) / STEPS);
</script>

{#snippet countdown()}
  <span class="bar"><span style:transform="scaleX({share})"></span></span>
  <span class="number" aria-hidden="true">
    {i18n.current.timeLeft(formatClock(left + 999))}{#if maySkip()}<Icon name="latest" />{/if}
  </span>
{/snippet}

{#if left > 0 && maySkip()}
  <button
    class="countdown"
    class:stacked={isStacked}
    aria-label={i18n.current.skipWait}
    title={i18n.current.skipWait}
    onclick={() => world.skipTo(activity.dueAt ?? 0)}
  >
    {@render countdown()}
  </button>
{:else if left > 0}
  <p class="countdown" class:stacked={isStacked} aria-hidden="true">{@render countdown()}</p>
{/if}

<style>
  .countdown {
    display: flex;
    align-items: center;
    gap: 10px;
    margin: 4px 0 0;
    color: var(--quiet);
    font-size: var(--type);
  }
  .stacked {
    display: grid;
    flex: none;
    gap: 3px;
    font-size: var(--type-small);
  }
  button {
    min-height: 24px;
    padding: 0;
  }
  button:not(.stacked) {
    width: 100%;
  }
  button:hover {
    color: var(--ink);
  }
  .number :global(svg) {
    width: 12px;
    height: 12px;
    margin-left: 4px;
    fill: none;
    stroke: currentColor;
    vertical-align: -1px;
  }
  .bar {
    flex: 1;
    height: 4px;
    border-radius: 2px;
    background: var(--hairline);
    overflow: hidden;
  }
  .bar span {
    display: block;
    height: 100%;
    background: var(--accent);
    transform-origin: left;
  }
</style>
