<script lang="ts">
  /** The buttons that export and import the progress file. */
  import Button from '../../ui/Button.svelte';
  import { sessionParts } from '../../state/parts.ts';
  import { storageMessages } from '../../storage/messages.ts';

  let { onimport }: { onimport?: () => void } = $props();

  let input: HTMLInputElement;
  const words = $derived(storageMessages.current);

  async function importFile(): Promise<void> {
    const file = input.files?.[0];
    input.value = '';
    if (file === undefined) return;
    onimport?.();
    await sessionParts.current.importProgress(file);
  }
</script>

<Button variant="outlined" size="medium" onclick={sessionParts.current.exportProgress}>
  {words.exportProgress}
</Button>
<Button variant="outlined" size="medium" onclick={() => input.click()}>
  {words.importProgress}
</Button>
<input
  type="file"
  accept=".json,application/json"
  hidden
  aria-label={words.importProgress}
  bind:this={input}
  onchange={() => void importFile()}
/>
