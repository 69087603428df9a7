<script lang="ts">
  /** Why the selected object or machine does not work. */
  import AskForDiagnosis from './AskForDiagnosis.svelte';
  import DiagnosisNote from './DiagnosisNote.svelte';
  import { help } from './help.svelte.ts';

  let { key }: { key: string } = $props();

  /** The key of a machine or of its component has the machine's name second. */
  const subject = $derived(key.split('/')[1] ?? key);
</script>

<div aria-live="polite">
  <DiagnosisNote {subject} />
  <!-- Healthy objects have the button too, or it would point at the broken one. -->
  {#if help.level === 'on-request' && !help.isAnswered(subject)}<AskForDiagnosis {subject} />{/if}
</div>

<style>
  div > :global(*) {
    margin-bottom: 12px;
  }
</style>
