<script lang="ts">
  /** Asks for the name of a new file. */
  import { isInputMethodKey } from '../layout/shortcuts.ts';
  import { messages } from './messages.ts';

  let { onname, oncancel }: { onname: (name: string) => void; oncancel: () => void } = $props();

  function press(event: KeyboardEvent & { currentTarget: HTMLInputElement }): void {
    if (event.key === 'Escape') oncancel();
    if (event.key !== 'Enter' || isInputMethodKey(event)) return;
    // Enter confirms the name and must not insert a line into the file.
    event.preventDefault();
    onname(event.currentTarget.value.trim());
  }
</script>

<input
  value="my.yaml"
  aria-label={messages.current.newFileName}
  title={messages.current.newFileName}
  spellcheck="false"
  autocapitalize="off"
  {@attach (field) => {
    field.focus();
    field.select();
  }}
  onkeydown={press}
  onblur={oncancel}
/>

<style>
  input {
    height: 28px;
    max-width: 260px;
    padding: 0 8px;
    border: 0;
    border-radius: 7px;
    background: var(--screen);
    font-family: var(--mono);
    font-size: 12px;
  }
</style>
