<script lang="ts">
  /**
   * Routes key presses. Typed characters go to the console wherever the user has clicked. After a
   * click on something that needs no keyboard, the console borrows the focus at once, so that an
   * input method has a field. Otherwise the first character shows the console and is delivered to
   * it.
   */
  import { stall } from '../../state/stall-recovery.ts';
  import { isNarrow } from '../../ui/breakpoints.ts';
  import { isSelecting } from '../../ui/focus.ts';
  import { focusNextArea, paneOf } from './focus-areas.ts';
  import { shell } from '../console/console.svelte.ts';
  import { stepDirectionOf } from '../narration/narration-keys.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import type { Pane } from './pane-areas.ts';
  import * as keys from './shortcuts.ts';
  import { world } from '../../state/world.svelte.ts';

  let {
    actions,
    onescape,
    onmaximise,
    ontype,
  }: {
    /** Absent in an exam, which has no shortcuts, undo or steps. */
    actions?: Readonly<Record<keys.Shortcut, () => void>>;
    onescape: () => void;
    onmaximise?: (pane: Pane) => void;
    /** Shows the console synchronously, before a character is delivered to it. */
    ontype: () => void;
  } = $props();

  /** With Alt+Shift. */
  const TERMINAL_KEYS: Readonly<Record<string, () => void>> = {
    Enter: () => shell.openNew(),
    O: () => shell.focusNext(),
    V: () => shell.toggleSplit(),
    Q: () => shell.close(shell.active),
  };

  /** Whether the focus was set by a mouse. After a touch, focusing would open the keyboard. */
  let isByMouse = false;
  let clickedPane: Pane | undefined;
  let lendTimer: ReturnType<typeof setTimeout> | undefined;

  /** Whether no dialog is waiting for input. */
  const isFree = (): boolean => document.querySelector('dialog[open]') === null;

  /**
   * Whether typing should go to the console. A select reached by keyboard uses it for type-ahead.
   */
  const wantsConsole = (target: Element): boolean =>
    isFree() && !keys.takesText(target) && (isByMouse || target.closest('select') === null);

  /** While the simulation does not answer, Ctrl-C stops it wherever the focus is, unless it copies. */
  const isStopKey = ({ ctrlKey, key }: KeyboardEvent): boolean =>
    ctrlKey && key === 'c' && stall.isStalled && !isSelecting();

  function press(event: KeyboardEvent): void {
    const target = event.target as Element;
    const isInClusterView = settings.hasSingleKeys && keys.isInClusterTree(target);
    if (event.defaultPrevented) return;
    if (keys.isInputMethodKey(event) || event.key === 'Dead') {
      // The composed character arrives later, at whatever has the focus then.
      if (!isInClusterView && wantsConsole(target)) ontype();
      return;
    }
    // Escape also closes other things, so it is not prevented.
    if (event.key === 'Escape') return onescape();
    const isForField = keys.takesText(target) && !shell.active.hasBorrowedFocus;
    if (event.key === 'F6') focusNextArea(event.shiftKey ? -1 : 1);
    else if (isStopKey(event)) shell.handleInput('\x03');
    else if (actions && keys.isUndo(event) && !isForField) void world.undo();
    else if (isInClusterView) {
      const name = keys.singleKey(event);
      if (name === undefined) return;
      actions?.[name]();
    } else if (keys.isCharacterKey(event) && wantsConsole(target)) {
      ontype();
      shell.handleInput(event.key);
    } else return;
    event.preventDefault();
  }

  /** Handles the keys that must not reach the terminal or the editor. */
  function capture(event: KeyboardEvent): void {
    if (event.key === 'Tab' || event.key === 'F6') isByMouse = false;
    // A busy browser handles a key before the timer of an earlier click. These keys move the focus.
    if (['Tab', 'F6', 'Escape'].includes(event.key)) clearTimeout(lendTimer);
    const direction = actions && stepDirectionOf(event);
    const terminalAction = TERMINAL_KEYS[keys.altShiftKey(event)];
    if (direction !== undefined) world.step(direction);
    else if (terminalAction && document.querySelector('dialog[open]') === null) {
      ontype();
      if (!event.repeat) terminalAction();
    } else if (onmaximise && keys.isMaximiseKey(event)) {
      const focused = shell.active.hasBorrowedFocus ? undefined : paneOf(event.target as Element);
      if (!event.repeat) onmaximise(focused ?? clickedPane ?? 'main');
    } else return;
    event.preventDefault();
    event.stopPropagation();
  }

  function paste(event: ClipboardEvent): void {
    const text = event.clipboardData?.getData('text') ?? '';
    if (event.defaultPrevented || text === '' || !wantsConsole(event.target as Element)) return;
    event.preventDefault();
    ontype();
    shell.handleInput(text);
  }

  /** Lends the focus to the console after a click. Anything that the click opens takes it later. */
  function lendFocus(event: Event): void {
    // In a phone's layout, the console's focus would take the lesson's place.
    if (isNarrow()) return;
    if (!isByMouse || (event.type === 'click' && keys.keepsFocus(event.target as Element))) return;
    lendTimer = setTimeout(() => {
      const here = document.activeElement ?? document.body;
      const isKept = keys.takesText(here) || here.closest('.floating') !== null;
      if (isFree() && !isSelecting() && !isKept) shell.active.borrowFocus();
    });
  }
</script>

<svelte:window
  onpointerdowncapture={(event) => {
    isByMouse = event.pointerType === 'mouse';
    clickedPane = paneOf(event.target as Element);
    shell.endBorrowedFocus();
  }}
  onkeydowncapture={capture}
  onkeydown={press}
  onpaste={paste}
  onclick={lendFocus}
  onchange={(event) => (event.target as Element).matches('select') && lendFocus(event)}
/>
