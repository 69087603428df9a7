<script lang="ts">
  /**
   * Who hears a key. Letters go to the console, wherever one has clicked: a click on what has no
   * use for the keyboard lends it to the console at once, so that an input method finds a field;
   * from everywhere else the first letter brings the console, and is not lost.
   */
  import { walkAreas } from './areas.ts';
  import { shell } from '../console/console.svelte.ts';
  import { moveOf } from '../narration/story-keys.ts';
  import { settings } from '../state/settings.svelte.ts';
  import * as keys from './shortcuts.ts';
  import { world } from '../state/world.svelte.ts';

  let {
    actions,
    onescape,
    ontype,
  }: {
    actions: Readonly<Record<keys.Shortcut, () => void>>;
    onescape: () => void;
    /** Shows the console, now: a letter is on its way to it. */
    ontype: () => void;
  } = $props();

  /** Whether it was a mouse that chose what has the focus. On a touch a keyboard would come up. */
  let isByMouse = false;

  /** Nothing else waits for an answer: no dialog, no file that a program has opened. */
  const isFree = (): boolean =>
    document.querySelector('dialog[open]') === null && world.openFiles.length === 0;

  /** Letters choose in a list that the keyboard went to; one that was clicked has been used. */
  const wantsConsole = (target: Element): boolean =>
    isFree() && !keys.takesText(target) && (isByMouse || target.closest('select') === null);

  function press(event: KeyboardEvent): void {
    const target = event.target as Element;
    const isOfStage = settings.hasSingleKeys && keys.isOnStage(target);
    if (event.defaultPrevented) return;
    if (keys.isOfInputMethod(event) || event.key === 'Dead') {
      // The sign that it makes is still to come, to whatever has the focus then.
      if (!isOfStage && wantsConsole(target)) ontype();
      return;
    }
    // Dialogs and menus close by it, too.
    if (event.key === 'Escape') return onescape();
    const isForField = keys.takesText(target) && !shell.isLent;
    if (event.key === 'F6') walkAreas(event.shiftKey ? -1 : 1);
    else if (keys.isUndo(event) && !isForField) void world.undo();
    else if (isOfStage) {
      const name = keys.singleKey(event);
      if (name === undefined) return;
      actions[name]();
    } else if (keys.isLetter(event) && wantsConsole(target)) {
      target.closest<HTMLElement>('[popover]')?.hidePopover();
      ontype();
      shell.hear(event.key);
    } else return;
    event.preventDefault();
  }

  function paste(event: ClipboardEvent): void {
    const text = event.clipboardData?.getData('text') ?? '';
    if (event.defaultPrevented || text === '' || !wantsConsole(event.target as Element)) return;
    event.preventDefault();
    ontype();
    shell.hear(text);
  }

  /** After a click on a button or on the stage. What it opens takes the focus after this. */
  function lend(event: Event): void {
    if (!isByMouse || (event.type === 'click' && keys.keepsFocus(event.target as Element))) return;
    setTimeout(() => {
      const isSelecting = getSelection()?.isCollapsed === false;
      const here = document.activeElement ?? document.body;
      const isKept =
        keys.takesText(here) || here.closest('[popover], [data-popover], [role=menu]') !== null;
      if (isFree() && !isSelecting && !isKept) shell.lend();
    });
  }
</script>

<svelte:window
  onpointerdowncapture={(event) => {
    isByMouse = event.pointerType === 'mouse';
    shell.isLent = false;
  }}
  onkeydowncapture={(event) => {
    if (event.key === 'Tab' || event.key === 'F6') isByMouse = false;
    const direction = moveOf(event);
    if (direction === undefined) return;
    // Before a terminal or an editor hears it.
    event.preventDefault();
    event.stopPropagation();
    world.step(direction);
  }}
  onkeydown={press}
  onpaste={paste}
  onclick={lend}
  onchange={(event) => (event.target as Element).matches('select') && lend(event)}
/>
