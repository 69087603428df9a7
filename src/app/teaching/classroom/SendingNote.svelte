<script lang="ts">
  /** Says, in a dialog of "Hand in", what reaches the teacher of the class. */
  import { attendance } from './attendance.svelte.ts';
  import { messages } from './messages.ts';
  import { reporter } from './reporter.svelte.ts';

  let { of }: { of: 'lesson' | 'exam' } = $props();

  const words = $derived(messages.current);
  const { name } = $derived(attendance);
</script>

{#if name === undefined}<p class="problem">{words.nothingSent}</p>
{:else}
  <p>{words.sentAs[of](name)}</p>
  {#if reporter.problem}<p class="problem">{words.sentLater}</p>
  {:else if reporter.isTooLarge}<p class="problem">{words.sessionTooLarge}</p>{/if}
{/if}

<style>
  p {
    margin: 10px 0 0;
  }
  .problem {
    color: var(--warning);
  }
</style>
