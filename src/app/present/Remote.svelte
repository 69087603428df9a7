<script lang="ts">
  /** Hears a presenter's remote, wherever the focus is. */
  import { shell } from '../console/console.svelte.ts';
  import { isInputMethodKey } from '../layout/shortcuts.ts';
  import { type Press, pressOf } from './remote.ts';

  let { onpress }: { onpress: (press: Press) => void } = $props();

  function hear(event: KeyboardEvent): void {
    if (isInputMethodKey(event)) return;
    const { line, searchPrompt } = shell.editor;
    const { isLent } = shell;
    // A command that is typed for the class is nobody's typing.
    const hasText = !isLent && (line.text !== '' || searchPrompt !== undefined);
    const press = pressOf(event, { hasText, isLent });
    if (press === undefined) return;
    // Before a terminal or a list hears it; and F5 would load the page anew before the class.
    event.preventDefault();
    event.stopPropagation();
    if (!event.repeat) onpress(press);
  }
</script>

<svelte:window onkeydowncapture={hear} />
