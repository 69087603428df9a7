<script lang="ts">
  /** The time left in a wait, such as an image pull, a back-off or an eviction. */
  import type { Activity } from '../../../worker/protocol.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';

  let { activity, isStacked = false }: { activity: Activity; isStacked?: boolean } = $props();

  /** The bar moves in this many steps, so that most frames need not paint it. */
  const STEPS = 60;

  const left = $derived((activity.dueAt ?? 0) - world.now);
  const share = $derived(Math.ceil((STEPS * left) / ((activity.dueAt ?? 0) - activity.at)) / STEPS);
</script>

{#if left > 0}
  <p class:stacked={isStacked} aria-hidden="true">
    <span class="bar"><span style:transform="scaleX({share})"></span></span>
    <span class="number">{i18n.current.timeLeft(formatClock(left + 999))}</span>
  </p>
{/if}

<style>
  p {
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
