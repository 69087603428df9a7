<script lang="ts">
  /** A dialog that asks before something that cannot be undone. */
  import type { Snippet } from 'svelte';
  import { messages } from './messages.ts';
  import Button from '../../ui/Button.svelte';

  interface Props {
    title: string;
    /** The text of the button that confirms. */
    action: string;
    onconfirm: () => void;
    /** Called after either button, and after Escape. */
    onclose: () => void;
    children: Snippet;
  }

  let { title, action, onconfirm, onclose, children }: Props = $props();

  let dialog: HTMLDialogElement;

  function confirm(event: SubmitEvent): void {
    event.preventDefault();
    dialog.close();
    onconfirm();
  }
</script>

<!-- Escape must not also close the page behind the dialog. -->
<dialog
  bind:this={dialog}
  aria-labelledby="confirm-title"
  {onclose}
  onkeydown={(event) => event.stopPropagation()}
  {@attach (element) => element.showModal()}
>
  <h2 id="confirm-title">{title}</h2>
  <form onsubmit={confirm}>
    {@render children()}
    <div class="row">
      <Button size="medium" type="button" onclick={() => dialog.close()}>
        {messages.current.cancel}
      </Button>
      <Button variant="strong" size="medium">{action}</Button>
    </div>
  </form>
</dialog>

<style>
  dialog {
    width: 460px;
    padding: 20px 24px;
    border: 1px solid var(--hairline);
    border-radius: 16px;
    background: var(--raised);
    color: var(--ink);
    font-size: var(--type-large);
  }
  dialog::backdrop {
    background: var(--shade);
  }
  h2 {
    margin: 0;
    font-size: 18px;
  }
  dialog :global(p) {
    margin: 8px 0 0;
  }
  .row {
    display: flex;
    justify-content: flex-end;
    gap: var(--s2);
    margin-top: var(--s4);
  }
</style>
