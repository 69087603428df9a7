/** The terminal on the page: xterm shows the world's text, and the line being typed after it. */
import { FitAddon } from '@xterm/addon-fit';
import { type ITheme, Terminal } from '@xterm/xterm';
import '@xterm/xterm/css/xterm.css';
import { LABEL_HUES } from '../../scene/text.ts';
import { isOfInputMethod } from '../layout/shortcuts.ts';
import { blink } from './cursor.ts';
import type { Line } from './line-editor.ts';
import { linkAddresses } from './links.ts';

export interface Screen {
  readonly columns: number;
  /** Text of the world: whole, or what is new. */
  write(text: string, isWhole: boolean): void;
  /** Shows the line after the world's text; `prefix` stands for a search, or for lines sent before. */
  showLine(line: Line, prefix: string): void;
  clear(): void;
  focus(): void;
  restyle(): void;
  fit(): void;
  dispose(): void;
}

export interface ScreenHandlers {
  data(data: string): void;
  /** Whether a key is not for the terminal. */
  leaves(event: KeyboardEvent): boolean;
  leave(): void;
  /** An address was clicked. */
  open(address: string): void;
}

const LETTERS = '"JetBrains Mono Variable"';
const STAND_IN = '"Mono Stand-in", ui-monospace, Menlo, monospace';

export function createScreen(host: HTMLElement, handlers: ScreenHandlers): Screen {
  const terminal = new Terminal({
    convertEol: true,
    cursorStyle: 'bar',
    cursorWidth: 2,
    fontFamily: STAND_IN,
    fontSize: 13,
    lineHeight: 1.3,
    scrollback: 5000,
    screenReaderMode: true,
    theme: themeOf(host),
  });
  const fitting = new FitAddon();
  /** As many lines as there is room for, in letters as large as those around the terminal. */
  const fit = (): void => {
    const size = parseFloat(getComputedStyle(host).fontSize);
    if (size > 0) terminal.options.fontSize = size;
    const { viewportY, baseY } = terminal.buffer.active;
    fitting.fit();
    // Whoever was reading the last line goes on doing so: with fewer lines it lies further down.
    if (viewportY >= baseY) terminal.scrollToBottom();
  };
  terminal.loadAddon(fitting);
  terminal.open(host);
  terminal.textarea?.setAttribute('aria-describedby', 'console-keys');
  let tail = '';
  /** Whether the cursor is behind the typed line. */
  let isAtEnd = true;
  /** The letters may come after the terminal, which measures them when it is told of others. */
  const measure = (): void => {
    // `check` is content with a family that no style sheet has named yet.
    const isHere = [...document.fonts].some(
      ({ family, status }) => status === 'loaded' && `"${family.replaceAll('"', '')}"` === LETTERS,
    );
    if (!isHere) return;
    terminal.options.fontFamily = `${LETTERS}, ${STAND_IN}`;
    fit();
  };
  document.fonts.addEventListener('loadingdone', measure);
  measure();

  const stopBlinking = blink(host, terminal);
  terminal.onData((data) => handlers.data(data));
  terminal.attachCustomKeyEventHandler(keyGuard(terminal, handlers));
  hearWithoutKeys(terminal, handlers);
  linkAddresses(terminal, (address) => handlers.open(address));

  /** Takes the typed line away again, so that what the world says comes after its own prompt. */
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
      // Whatever is typed, by whomever, is read at the end.
      if (shown !== '' && shown !== tail) terminal.scrollToBottom();
      const wasAtEnd = isAtEnd;
      isAtEnd = cursor === text.length;
      // What is typed on comes alone: sooner, and a screen reader does not say the line anew.
      if (tail !== '' && wasAtEnd && isAtEnd && shown.startsWith(tail)) {
        if (shown !== tail) terminal.write(shown.slice(tail.length));
        tail = shown;
        return;
      }
      let out = eraseLine();
      if (shown !== '') {
        // Written again as far as the cursor: the terminal knows best how wide each letter is.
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
 * Text that comes without a key, or by one that an input method has taken: dictated, out of a list
 * of emoji, a full-width comma. Where screen readers are served, xterm leaves the first alone, for
 * it cannot tell it from keys that it has heard; for the second it looks once, maybe too early.
 */
function hearWithoutKeys(terminal: Terminal, handlers: ScreenHandlers): void {
  const field = terminal.textarea;
  let isTyped = false;
  let isTaken = false;
  /** Until xterm has sent what was composed, and with it all that came right after. */
  let isComposing = false;
  /** What it has yet to send. When a key comes before its timer, it sends only a part. */
  let owed = '';
  const settle = (): void => {
    isComposing = false;
    owed = '';
  };
  terminal.onData((sent) => {
    const rest = owed.startsWith(sent) ? owed.slice(sent.length) : '';
    settle();
    if (rest !== '') handlers.data(rest);
  });
  field?.addEventListener('compositionstart', () => {
    isComposing = true;
    owed = '';
  });
  field?.addEventListener('compositionend', ({ data }) => {
    owed = data;
    setTimeout(settle);
  });
  field?.addEventListener('keydown', (event) => {
    const { key, metaKey, ctrlKey, altKey } = event;
    isTaken = isOfInputMethod(event);
    // A shortcut types nothing; it may well be what opens a list of emoji.
    isTyped = !isTaken && key.length === 1 && !metaKey && (!ctrlKey || altKey);
  });
  field?.addEventListener('keyup', () => (isTyped = false));
  field?.addEventListener('input', (event) => {
    const { inputType, data } = event as InputEvent;
    if (owed !== '' && inputType === 'insertText') owed += data ?? '';
    if (isComposing) return;
    if (inputType === 'insertText' && data && !isTyped) handlers.data(data);
    if (inputType === 'deleteContentBackward' && isTaken) handlers.data('\x7f');
    isTyped = false;
  });
}

/** Which keys are the page's, not the terminal's: leaving by Tab, copying, pasting. */
function keyGuard(terminal: Terminal, handlers: ScreenHandlers): (event: KeyboardEvent) => boolean {
  let isTabFree = false;
  return (event) => {
    if (event.type === 'keydown' && (isOfInputMethod(event) || handlers.leaves(event)))
      return false;
    // Ctrl+M frees Tab, so that the console holds no one captive.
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
