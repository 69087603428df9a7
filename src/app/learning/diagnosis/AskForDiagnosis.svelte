<script lang="ts">
  /** The button that requests a diagnosis, of one object or of the cluster. An exam has none. */
  import { tick } from 'svelte';
  import { reveal } from '../lesson/text/reveal.ts';
  import Button from '../../ui/Button.svelte';
  import { help } from './help.svelte.ts';
  import { diagnosisMessages } from './messages.ts';

  /** In the panel's foot, the button has a short label and scrolls to the answer. */
  let { subject, isInFoot = false }: { subject?: string; isInFoot?: boolean } = $props();

  const words = $derived(diagnosisMessages.current);
  const isHint = $derived(help.level === 'on-request');

  async function ask({ detail }: MouseEvent): Promise<void> {
    // A double click must not reveal two causes.
    if (detail > 1) return;
    await help.requestDiagnosis(subject);
    await tick();
    if (isInFoot) reveal(document.querySelector('.lesson-note.cause'));
  }
</script>

{#if help.level !== 'none'}
  <Button
    variant={isInFoot ? 'plain' : 'outlined'}
    class="diagnose"
    title={isHint && isInFoot ? words.diagnoseAsHint : words.diagnoseAbout}
    onclick={(event) => void ask(event)}
  >
    {isHint && !isInFoot ? words.diagnoseAsHint : words.diagnose}
  </Button>
{/if}

<style>
  :global(.button.diagnose) {
    width: fit-content;
  }
</style>
