<script lang="ts">
  /** The notes that compare a stored mark with this release's. */
  import { type MarkComparison, markNotes } from '../../../worker/for-lessons.ts';
  import { noteMessages } from './note-messages.ts';

  let { comparison }: { comparison: MarkComparison } = $props();

  const notes = $derived(markNotes(comparison, noteMessages.current));
</script>

{#if notes.length > 0}
  <div>
    {#each notes as { text, isWarning }, index (index)}
      <p class:warning={isWarning}>{text}</p>
    {/each}
  </div>
{/if}

<style>
  p {
    margin: 0;
    color: var(--quiet);
    overflow-wrap: anywhere;
  }
  .warning {
    color: var(--warning);
  }
</style>
