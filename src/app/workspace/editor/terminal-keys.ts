/** Converts between keyboard events, keys, and the text that a terminal sends for them. */
import type { Key } from './key-mode.ts';

const NAMED: Readonly<Record<string, string>> = {
  Enter: '\r',
  Tab: '\t',
  Backspace: '\x7f',
  Escape: '\x1b',
  ArrowUp: '\x1b[A',
  ArrowDown: '\x1b[B',
  ArrowRight: '\x1b[C',
  ArrowLeft: '\x1b[D',
  Home: '\x1b[H',
  End: '\x1b[F',
  Delete: '\x1b[3~',
  PageUp: '\x1b[5~',
  PageDown: '\x1b[6~',
};

/** The characters of a US keyboard's keys, without and with Shift. */
const PUNCTUATION: Readonly<Record<string, string>> = {
  BracketLeft: '[{',
  BracketRight: ']}',
  Backslash: '\\|',
  Slash: '/?',
};

/** Whether a key types its own character. */
export const isText = ({ key, ctrlKey, altKey }: Key): boolean =>
  !ctrlKey && !altKey && [...key].length === 1;

type KeyEvent = Pick<
  KeyboardEvent,
  'key' | 'code' | 'ctrlKey' | 'altKey' | 'shiftKey' | 'metaKey' | 'getModifierState'
>;

/** Returns an event's key, or undefined for one that a terminal does not get, such as Shift or Cmd+C. */
export function keyOf(event: KeyEvent, isMac = /Mac|iP/.test(navigator.platform)): Key | undefined {
  const { code, ctrlKey, altKey, shiftKey } = event;
  let { key } = event;
  if (event.metaKey) return undefined;
  const isAscii = /^[ -~]$/.test(key);
  // Many keyboards need AltGr or Option to type brackets.
  if (isMac ? altKey && !ctrlKey && isAscii && !/\w/.test(key) : event.getModifierState('AltGraph'))
    return isText({ key }) ? { key } : undefined;
  // Option+A is reported as å, and Ctrl+K on a Russian keyboard as л.
  if ((altKey || ctrlKey) && !isAscii)
    key =
      /^(?:Key|Digit)(.)$/.exec(code)?.[1]?.toLowerCase() ??
      PUNCTUATION[code]?.[Number(shiftKey)] ??
      key;
  // Ctrl+Alt stands in for Ctrl where the browser keeps the shortcut.
  if (ctrlKey && altKey && /^[ntw]$/.test(key)) return { key, ctrlKey };
  return key in NAMED || isText({ key }) ? { key, ctrlKey, altKey, shiftKey } : undefined;
}

/** Splits a terminal's input into keys. */
export function parseKeys(data: string): Key[] {
  // oxlint-disable-next-line no-control-regex
  const parts = data
    .replaceAll(/\x1b\[20[01]~/g, '')
    .replaceAll(/\r?\n/g, '\r')
    .match(/\x1b\[(?:[A-DHF]|[356]~)|./gsu);
  return (parts ?? []).map((part) => {
    const name = Object.keys(NAMED).find((each) => NAMED[each] === part);
    if (name !== undefined || part >= ' ') return { key: name ?? part };
    return {
      key: String.fromCodePoint((part.codePointAt(0) ?? 0) + 64).toLowerCase(),
      ctrlKey: true,
    };
  });
}

/** Returns what a terminal sends for a key. */
export function encodeKey({ key, ctrlKey, altKey }: Key): string {
  const text = NAMED[key] ?? (ctrlKey ? String.fromCodePoint((key.codePointAt(0) ?? 0) % 32) : key);
  return altKey ? `\x1b${text}` : text;
}
