<script lang="ts">
  /** A dialog that asks before something that cannot be undone. */
  import type { Snippet } from 'svelte';
  import { i18n } from '../locales/i18n.svelte.ts';
  import Button from './Button.svelte';
  import Dialog from './Dialog.svelte';

  interface Props {
    title: string;
    text?: string;
    /** The text of the button that confirms. By default it is the title. */
    action?: string;
    onconfirm: () => void;
    /** Called last, whatever the answer is. */
    onclose: () => void;
    children?: Snippet;
  }

  let { title, text, action = title, onconfirm, onclose, children }: Props = $props();

  const form = $props.id();
  let dialog: Dialog;

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    dialog.close();
    onconfirm();
  }
</script>

<Dialog {title} bind:this={dialog} {onclose}>
  <form id={form} onsubmit={submit}>
    {#if text}<p>{text}</p>{/if}
    {@render children?.()}
  </form>
  {#snippet footer()}
    <Button size="medium" data-focus onclick={() => dialog.close()}>{i18n.current.cancel}</Button>
    <Button variant="strong" size="medium" {form}>{action}</Button>
  {/snippet}
</Dialog>

<style>
  form :global(p) {
    margin: 0 0 var(--s2);
  }
</style>
