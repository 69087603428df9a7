/** The xterm terminal. It shows the session's output, followed by the line being typed. */
import '../editor/type-ahead.ts';
import './close-guard.ts';
import { FitAddon } from '@xterm/addon-fit';
import { type ITheme, Terminal } from '@xterm/xterm';
import '@xterm/xterm/css/xterm.css';
import { LABEL_HUES } from '../../../scene/palette.ts';
import { isInputMethodKey } from '../layout/shortcuts.ts';
import { blinkCursor } from './cursor.ts';
import type { Line } from '../../../lib/terminal/tab-completion.ts';
import { moveToRowEnd, resize, setFontSize } from './geometry.ts';
import { linkAddresses } from './links.ts';
import { linkMentions } from './mention-links.ts';
import { type ScrollTarget, scrollTargetOf } from './output.ts';
import { drawPage, ENTER_PAGE, LEAVE_PAGE } from './pager/alternate-screen.ts';
import { createReadlineKeys } from './readline-keys.ts';
import { type TerminalPosition, watchScrollback } from './scrollback.ts';

export interface Screen {
  readonly columns: number;
  readonly rows: number;
  /** Writes the session's output: all of it, or only the new part. */
  write(text: string, isWhole: boolean): void;
  /** Replaces the output with its visible end. The whole text takes many frames, and follows later. */
  preview(end: string, whole: () => string): void;
  /** While the timeline is dragged, the scrollback and the rows for screen readers are left out. */
  setScrubbing(isScrubbing: boolean): void;
  /**
   * Shows the typed line after the output. `prefix` is the search prompt or lines not yet echoed.
   */
  showLine(line: Line, prefix: string): void;
  /** Covers the output with a pager's rows, or uncovers it. */
  showPage(rows: readonly string[] | undefined): void;
  scrollTo(target: ScrollTarget): void;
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
  resized(): void;
  currentPrompt(): string;
  /** Called after the visible rows have changed. */
  scrolled(position: TerminalPosition): void;
  /** Called when an address is clicked. */
  open(address: string): void;
}

const FONT = '"JetBrains Mono Variable"';
const FALLBACK_FONTS = '"Mono Stand-in", ui-monospace, Menlo, monospace';
/** In fewer columns, wrapped lines would push the output out of the scrollback. */
const COLUMNS_MIN = 10;
/** Real ms after the last preview at which the scrollback is filled. */
const SCROLLBACK_DELAY_MS = 300;

const RESET = '\x1bc';
const SAVE_CURSOR = '\x1b7';
const RESTORE_CURSOR = '\x1b8';
const ERASE_TYPED = `${RESTORE_CURSOR}\x1b[J`;

export function createScreen(host: HTMLElement, handlers: ScreenHandlers): Screen {
  const terminal = new Terminal({
    convertEol: true,
    cursorStyle: 'bar',
    cursorWidth: 2,
    fontFamily: FALLBACK_FONTS,
    fontSize: 13,
    reflowCursorLine: true,
    scrollback: 5000,
    screenReaderMode: true,
    theme: themeOf(host),
  });
  const fitting = new FitAddon();
  terminal.loadAddon(fitting);
  terminal.open(host);
  terminal.textarea?.setAttribute('aria-describedby', 'console-keys');
  /** xterm's own region interrupts, and repeats the typed line. speech.ts takes its place. */
  const removeLiveRegion = (): void => host.querySelector('.live-region')?.remove();
  removeLiveRegion();
  let tail = '';
  /** Whether the cursor is at the end of the typed line. */
  let isAtEnd = true;
  /** The sequence that draws the whole typed line. */
  let drawing = '';
  /** Text that waits for a resize. Undefined while none is under way. */
  let held: string | undefined;
  /** The font and the pixel ratio for which the row height was set. */
  let fittedFont = '';
  /** The pager's rows, while they cover the output. */
  let page: readonly string[] | undefined;
  /** Returns the whole output, while only its end is on the screen. */
  let unwritten: (() => string) | undefined;
  let scrollbackTimer: ReturnType<typeof setTimeout> | undefined;
  let isScrubbing = false;
  /** xterm draws only while it is in view. A resize at another time leaves its scrollbar wrong. */
  let isInView = true;
  const visibility = new IntersectionObserver((entries) => {
    const wasInView = isInView;
    isInView = entries.at(-1)?.isIntersecting === true;
    if (isInView && !wasInView) fit();
  });
  visibility.observe(host.querySelector('.xterm-screen') ?? host);

  const enterPage = (): string => (page ? ENTER_PAGE + drawPage(page, terminal.rows) : '');

  /** Writes to the ordinary screen, also while a pager covers it. */
  function send(text: string): void {
    if (held !== undefined) held += text;
    else if (text !== '') terminal.write(page ? LEAVE_PAGE + text + enterPage() : text);
  }

  /** Replaces the output and keeps the typed line. The rows for screen readers are built once. */
  function replaceSilently(text: string): void {
    setReadable(false);
    send(RESET + text + (tail === '' ? '' : drawing));
    if (!isScrubbing) setReadable(true);
  }

  /** Switches screen reader mode, in order with the writes. */
  function setReadable(isOn: boolean): void {
    terminal.write('', () => {
      if (host.isConnected) terminal.options.screenReaderMode = isOn;
      removeLiveRegion();
    });
  }

  function fillScrollback(): void {
    if (unwritten) replaceSilently(unwritten());
    unwritten = undefined;
  }

  function fillScrollbackSoon(): void {
    clearTimeout(scrollbackTimer);
    if (!isScrubbing) scrollbackTimer = setTimeout(fillScrollback, SCROLLBACK_DELAY_MS);
  }

  function showPage(rows: readonly string[] | undefined): void {
    if (rows?.join() === page?.join()) return;
    const start = page ? '' : ENTER_PAGE;
    send(eraseLine());
    page = rows;
    if (held === undefined)
      terminal.write(rows ? start + drawPage(rows, terminal.rows) : LEAVE_PAGE);
  }

  /** Fits the terminal to its container, at the container's font size. A hidden one keeps its size. */
  function fit(): void {
    if (held !== undefined) return;
    // xterm rewraps the text, but moves neither the cursor nor the saved start of the typed line.
    held = tail === '' ? '' : drawing;
    if (page) terminal.write(LEAVE_PAGE);
    terminal.write(tail === '' ? SAVE_CURSOR : ERASE_TYPED, () => {
      const columns = terminal.cols;
      if (isInView && host.clientWidth > 0 && host.clientHeight > 0) applySize();
      const text = (terminal.cols === columns ? '' : moveToRowEnd(terminal)) + held;
      held = undefined;
      terminal.write(text + enterPage());
      handlers.resized();
    });
  }

  function applySize(): void {
    const size = parseFloat(getComputedStyle(host).fontSize);
    const font = [size, devicePixelRatio, terminal.options.fontFamily].join();
    if (font !== fittedFont) setFontSize(terminal, size);
    fittedFont = font;
    const { cols = 0, rows = 0 } = fitting.proposeDimensions() ?? {};
    if (cols >= COLUMNS_MIN) resize(terminal, cols, rows);
  }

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
  const scrollTo = watchScrollback(
    terminal,
    () => handlers.currentPrompt(),
    (position) => handlers.scrolled(position),
  );
  terminal.attachCustomKeyEventHandler(keyGuard(terminal, handlers, scrollTo));
  handleKeylessInput(terminal, handlers);
  linkAddresses(terminal, (address) => handlers.open(address));
  linkMentions(terminal);

  /** Returns the sequence that erases the typed line, so that output continues after the prompt. */
  function eraseLine(): string {
    if (tail === '') return '';
    tail = '';
    return ERASE_TYPED;
  }

  return {
    get columns() {
      return terminal.cols;
    },
    get rows() {
      return terminal.rows;
    },
    showPage,
    preview(end, whole) {
      replaceSilently(end);
      unwritten = whole;
      fillScrollbackSoon();
    },
    setScrubbing(isOn) {
      if (isScrubbing && !isOn) setReadable(true);
      isScrubbing = isOn;
      fillScrollbackSoon();
    },
    write(text, isWhole) {
      if (isWhole) unwritten = undefined;
      else fillScrollback();
      const erased = eraseLine();
      send((isWhole ? RESET : erased) + text);
    },
    showLine({ text, cursor }, prefix) {
      if (page) return;
      const shown = prefix + text;
      // Typing scrolls to the bottom.
      const { viewportY, baseY } = terminal.buffer.active;
      if (shown !== '' && shown !== tail && viewportY < baseY) terminal.scrollToBottom();
      const wasAtEnd = isAtEnd;
      isAtEnd = cursor === text.length;
      // Place the cursor by rewriting the text before it, since only xterm knows character widths.
      const head = isAtEnd ? '' : RESTORE_CURSOR + prefix + text.slice(0, cursor);
      drawing = shown === '' ? '' : SAVE_CURSOR + shown + head;
      // Write only the appended text: it is faster.
      const isAppended = tail !== '' && wasAtEnd && isAtEnd && shown.startsWith(tail);
      send(isAppended ? shown.slice(tail.length) : eraseLine() + drawing);
      tail = shown;
    },
    scrollTo,
    clear() {
      unwritten = undefined;
      terminal.clear();
    },
    focus: () => terminal.focus(),
    restyle() {
      terminal.options.theme = themeOf(host);
    },
    fit,
    dispose() {
      document.fonts.removeEventListener('loadingdone', measure);
      clearTimeout(scrollbackTimer);
      visibility.disconnect();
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
  const onInput = (event: Event): void => {
    // xterm would send the text too while screen reader mode is off, as it is during a seek.
    event.stopPropagation();
    const { inputType, data } = event as InputEvent;
    if (unsent !== '' && inputType === 'insertText') unsent += data ?? '';
    if (isComposing) return;
    if (inputType === 'insertText' && data && !isTyped) handlers.data(data);
    if (inputType === 'deleteContentBackward' && isTaken) handlers.data('\x7f');
    isTyped = false;
  };
  terminal.element?.addEventListener('input', onInput, { capture: true });
}

/** Returns xterm's key filter, which leaves Tab navigation, copying and pasting to the page. */
function keyGuard(
  terminal: Terminal,
  handlers: ScreenHandlers,
  scrollTo: (target: ScrollTarget) => void,
): (event: KeyboardEvent) => boolean {
  let isTabFree = false;
  const readlineKeyOf = createReadlineKeys();
  return (event) => {
    const data = event.type === 'keydown' && !event.isComposing && readlineKeyOf(event);
    if (data) {
      handlers.data(data);
      event.preventDefault();
      return false;
    }
    const target = scrollTargetOf(event);
    if (target !== undefined) {
      if (event.type === 'keydown') scrollTo(target);
      event.preventDefault();
      return false;
    }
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
