<script lang="ts">
  /** Asks before a learner leaves. Deleting their work on the teacher's computer is a separate choice. */
  import { attendance } from './attendance.svelte.ts';
  import { messages } from './messages.ts';
  import { reporter } from './reporter.svelte.ts';
  import Button from '../../ui/Button.svelte';

  let { oncancel }: { oncancel: () => void } = $props();

  let deletesWork = $state(false);
  const words = $derived(messages.current);
</script>

<p>{words.leaveAbout}</p>
{#if reporter.problem && !reporter.isAllSent}<p class="problem">{words.leaveUnsent}</p>{/if}
<label class="choice"><input type="checkbox" bind:checked={deletesWork} />{words.deleteWork}</label>
{#if deletesWork}<p class="problem" role="alert">{words.deleteWarning}</p>{/if}
<footer>
  <Button variant="outlined" onclick={() => attendance.leave(deletesWork)}>
    {deletesWork ? words.leaveAndDelete : words.leaveAndKeep}
  </Button>
  <Button variant="strong" data-focus onclick={oncancel}>{words.stay}</Button>
</footer>
