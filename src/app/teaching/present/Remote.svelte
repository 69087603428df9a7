<script lang="ts">
  /** Handles a presentation remote's keys, wherever the focus is. */
  import { shell } from '../../workspace/console/console.svelte.ts';
  import { isInputMethodKey } from '../../workspace/layout/shortcuts.ts';
  import { type RemoteCommand, remoteCommandOf } from './remote.ts';

  let { onpress }: { onpress: (press: RemoteCommand) => void } = $props();

  function onKey(event: KeyboardEvent): void {
    if (isInputMethodKey(event)) return;
    const { line, searchPrompt } = shell.editor;
    const { hasBorrowedFocus } = shell.active;
    // A command that the demo types does not count as the user's typing.
    const hasText = !hasBorrowedFocus && (line.text !== '' || searchPrompt !== undefined);
    const press = remoteCommandOf(event, { hasText, hasBorrowedFocus });
    if (press === undefined) return;
    // Stop the key before the terminal or a list gets it, and before F5 reloads the page.
    event.preventDefault();
    event.stopPropagation();
    if (!event.repeat) onpress(press);
  }
</script>

<svelte:window onkeydowncapture={onKey} />
