<script lang="ts">
  /** The buttons that export and import the progress file. */
  import { sessionParts } from '../../state/parts.ts';
  import { storageMessages } from '../../storage/messages.ts';

  let { look, onimport }: { look: string; onimport?: () => void } = $props();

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

<button class={look} onclick={sessionParts.current.exportProgress}>
  {words.exportProgress}
</button>
<button class={look} onclick={() => input.click()}>{words.importProgress}</button>
<input
  type="file"
  accept=".json,application/json"
  hidden
  aria-label={words.importProgress}
  bind:this={input}
  onchange={() => void importFile()}
/>
