<script lang="ts">
  /** The last items of the branches' menu. */
  import { world } from '../../state/world.svelte.ts';
  import { messages } from './messages.ts';
  import { whatIf } from './what-if.svelte.ts';

  function compare(): void {
    const [current, other, third] = world.playback.branches;
    if (current && other && !third) void whatIf.compare(other.id, current.id);
    else whatIf.open('branches');
  }
</script>

{#if whatIf.isAvailable}
  <hr />
  <button class="item" onclick={compare}>{messages.current.compare}</button>
  {#if !whatIf.isChanging}
    <button class="item" onclick={() => whatIf.open('moments')}>{messages.current.whatIf}</button>
  {/if}
{/if}
