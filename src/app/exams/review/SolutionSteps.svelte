<script lang="ts">
  /** The actions of the solution that is being played, up to the current one. */
  import { demonstration } from '../../learning/lesson/actions/demonstration.svelte.ts';
  import Listing from '../../learning/lesson/text/Listing.svelte';
  import { reviewMessages } from './messages.ts';

  const { actions, isRunning } = $derived(demonstration);
</script>

<ol aria-live="polite">
  {#each actions as action, index (index)}
    <li
      class:now={isRunning && index === actions.length - 1}
      {@attach (item) => item.scrollIntoView({ block: 'nearest' })}
    >
      {#if 'command' in action}<Listing listing={action.command} language="text" />
      {:else if 'waitMs' in action}{reviewMessages.current.waits(action.waitMs / 1_000)}{/if}
    </li>
  {/each}
</ol>

<style>
  ol {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    padding-left: 10px;
    border-left: 2px solid var(--hairline);
  }
  .now {
    border-color: var(--accent);
  }
</style>
