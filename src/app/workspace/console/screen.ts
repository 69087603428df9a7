/** The xterm terminal. It shows the session's output, followed by the line being typed. */
import { FitAddon } from '@xterm/addon-fit';
import { type ITheme, Terminal } from '@xterm/xterm';
import '@xterm/xterm/css/xterm.css';
import { LABEL_HUES } from '../../../scene/text.ts';
import { isInputMethodKey } from '../layout/shortcuts.ts';
import { blinkCursor } from './cursor.ts';
import type { Line } from '../../../lib/tab-completion.ts';
import { linkAddresses } from './links.ts';

export interface Screen {
  readonly columns: number;
  /** Writes the session's output: all of it, or only the new part. */
  write(text: string, isWhole: boolean): void;
  /**
   * Shows the typed line after the output. `prefix` is the search prompt or lines not yet echoed.
   */
  showLine(line: Line, prefix: string): void;
  clear(): void;
  focus(): void;
  restyle(): void;
  fit(): void;
  dispose(): void;
}

export interface ScreenHandlers {
  data(data: string): void;
  /** Whether a key should go to the page instead of the terminal. */
  isPageKey(event: KeyboardEvent): boolean;
  leave(): void;
  /** Called when an address is clicked. */
  open(address: string): void;
}

const FONT = '"JetBrains Mono Variable"';
const FALLBACK_FONTS = '"Mono Stand-in", ui-monospace, Menlo, monospace';

export function createScreen(host: HTMLElement, handlers: ScreenHandlers): Screen {
  const terminal = new Terminal({
    convertEol: true,
    cursorStyle: 'bar',
    cursorWidth: 2,
    fontFamily: FALLBACK_FONTS,
    fontSize: 13,
    lineHeight: 1.3,
    scrollback: 5000,
    screenReaderMode: true,
    theme: themeOf(host),
  });
  const fitting = new FitAddon();
  /** Fits the terminal to its container, at the container's font size. */
  const fit = (): void => {
    const size = parseFloat(getComputedStyle(host).fontSize);
    if (size > 0) terminal.options.fontSize = size;
    const { viewportY, baseY } = terminal.buffer.active;
    fitting.fit();
    // Keep the last line in view if it was visible before.
    if (viewportY >= baseY) terminal.scrollToBottom();
  };
  terminal.loadAddon(fitting);
  terminal.open(host);
  terminal.textarea?.setAttribute('aria-describedby', 'console-keys');
  let tail = '';
  /** Whether the cursor is at the end of the typed line. */
  let isAtEnd = true;
  /** Switches to the web font once it has loaded. Changing the option makes xterm measure it. */
  const measure = (): void => {
    // `document.fonts.check` returns true for a family that no stylesheet has declared yet.
    const isHere = [...document.fonts].some(
      ({ family, status }) => status === 'loaded' && `"${family.replaceAll('"', '')}"` === FONT,
    );
    if (!isHere) return;
    terminal.options.fontFamily = `${FONT}, ${FALLBACK_FONTS}`;
    fit();
  };
  document.fonts.addEventListener('loadingdone', measure);
  measure();

  const stopBlinking = blinkCursor(host, terminal);
  terminal.onData((data) => handlers.data(data));
  terminal.attachCustomKeyEventHandler(keyGuard(terminal, handlers));
  handleKeylessInput(terminal, handlers);
  linkAddresses(terminal, (address) => handlers.open(address));

  /** Returns the sequence that erases the typed line, so that output continues after the prompt. */
  function eraseLine(): string {
    if (tail === '') return '';
    tail = '';
    return '\x1b8\x1b[J';
  }

  return {
    get columns() {
      return terminal.cols;
    },
    write(text, isWhole) {
      const erased = eraseLine();
      if (isWhole) terminal.reset();
      terminal.write((isWhole ? '' : erased) + text);
    },
    showLine({ text, cursor }, prefix) {
      const shown = prefix + text;
      // Typing scrolls to the bottom.
      if (shown !== '' && shown !== tail) terminal.scrollToBottom();
      const wasAtEnd = isAtEnd;
      isAtEnd = cursor === text.length;
      // Write only the appended text: it is faster, and a screen reader does not repeat the line.
      if (tail !== '' && wasAtEnd && isAtEnd && shown.startsWith(tail)) {
        if (shown !== tail) terminal.write(shown.slice(tail.length));
        tail = shown;
        return;
      }
      let out = eraseLine();
      if (shown !== '') {
        // Place the cursor by rewriting the text before it, since only xterm knows character
        // widths.
        const head = cursor < text.length ? `\x1b8${prefix}${text.slice(0, cursor)}` : '';
        out += `\x1b7${shown}${head}`;
        tail = shown;
      }
      if (out !== '') terminal.write(out);
    },
    clear() {
      terminal.clear();
    },
    focus: () => terminal.focus(),
    restyle() {
      terminal.options.theme = themeOf(host);
    },
    fit,
    dispose() {
      document.fonts.removeEventListener('loadingdone', measure);
      stopBlinking();
      terminal.dispose();
    },
  };
}

/**
 * Handles text that arrives without a key, or through an input method: dictation, an emoji picker,
 * a full-width comma. In screen reader mode xterm ignores text without a key, which it cannot
 * distinguish from keys already handled, and it checks for input method text only once, maybe too
 * early.
 */
function handleKeylessInput(terminal: Terminal, handlers: ScreenHandlers): void {
  const field = terminal.textarea;
  let isTyped = false;
  let isTaken = false;
  /** True until xterm has sent the composed text and anything typed right after it. */
  let isComposing = false;
  /**
   * Composed text that xterm has yet to send. If a key comes before its timer, it sends only part.
   */
  let unsent = '';
  const settle = (): void => {
    isComposing = false;
    unsent = '';
  };
  terminal.onData((sent) => {
    const rest = unsent.startsWith(sent) ? unsent.slice(sent.length) : '';
    settle();
    if (rest !== '') handlers.data(rest);
  });
  field?.addEventListener('compositionstart', () => {
    isComposing = true;
    unsent = '';
  });
  field?.addEventListener('compositionend', ({ data }) => {
    unsent = data;
    setTimeout(settle);
  });
  field?.addEventListener('keydown', (event) => {
    const { key, metaKey, ctrlKey, altKey } = event;
    isTaken = isInputMethodKey(event);
    // A shortcut types nothing, and may be what opens an emoji picker.
    isTyped = !isTaken && key.length === 1 && !metaKey && (!ctrlKey || altKey);
  });
  field?.addEventListener('keyup', () => (isTyped = false));
  field?.addEventListener('input', (event) => {
    const { inputType, data } = event as InputEvent;
    if (unsent !== '' && inputType === 'insertText') unsent += data ?? '';
    if (isComposing) return;
    if (inputType === 'insertText' && data && !isTyped) handlers.data(data);
    if (inputType === 'deleteContentBackward' && isTaken) handlers.data('\x7f');
    isTyped = false;
  });
}

/** Returns xterm's key filter, which leaves Tab navigation, copying and pasting to the page. */
function keyGuard(terminal: Terminal, handlers: ScreenHandlers): (event: KeyboardEvent) => boolean {
  let isTabFree = false;
  return (event) => {
    if (event.type === 'keydown' && (isInputMethodKey(event) || handlers.isPageKey(event)))
      return false;
    // Ctrl+M releases Tab, so that the console is not a keyboard trap.
    if (event.ctrlKey && event.key === 'm') {
      if (event.type === 'keydown') isTabFree = !isTabFree;
      event.preventDefault();
      return false;
    }
    if (event.key === 'Tab' && isTabFree) {
      isTabFree = false;
      handlers.leave();
      return false;
    }
    const isCopy = event.key === 'c' && terminal.hasSelection();
    return !(event.ctrlKey && (event.key === 'v' || isCopy));
  };
}

function themeOf(host: HTMLElement): ITheme {
  const style = getComputedStyle(host);
  const colour = (name: string): string => style.getPropertyValue(`--${name}`).trim();
  return {
    background: colour('screen'),
    foreground: colour('ink'),
    cursor: colour('accent'),
    cursorAccent: colour('screen'),
    selectionBackground: colour('selection'),
    green: colour('ready'),
    yellow: colour('warning'),
    red: colour('failed'),
    blue: colour('accent'),
    cyan: colour('running'),
    magenta: colour('hue-0'),
    brightBlack: colour('quiet'),
    extendedAnsi: Array.from({ length: LABEL_HUES }, (_, hue) => colour(`hue-${hue}`)),
  };
}
