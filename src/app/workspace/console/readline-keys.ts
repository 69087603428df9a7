/** Recognises the line editor's keys that a browser or a Mac would otherwise take for itself. */

/** With Option, a Mac reports characters such as `≥`, so these keys are found by their position. */
const BY_CODE: Readonly<Record<string, string>> = {
  Period: '.',
  KeyB: 'b',
  KeyD: 'd',
  KeyF: 'f',
  KeyN: 'n',
  KeyT: 't',
  KeyW: 'w',
};
/** Ctrl+Alt stands in for Ctrl where the browser keeps the shortcut. */
const RESERVED: Readonly<Record<string, string>> = { n: '\x0e', t: '\x14', w: '\x17' };
/** Real ms for which Esc works as Alt. Esc also closes panels, and `./run.sh` may follow later. */
const ESCAPE_MS = 1500;

type KeyPress = Pick<
  KeyboardEvent,
  'key' | 'code' | 'altKey' | 'ctrlKey' | 'metaKey' | 'timeStamp'
>;

/** Returns a function that takes every key press, and returns what a terminal sends for such a key. */
export function createReadlineKeys(): (event: KeyPress) => string | undefined {
  let escapeAt = -Infinity;
  return ({ key, code, altKey, ctrlKey, metaKey, timeStamp }) => {
    if (key === 'Shift' || metaKey) return undefined;
    const followsEscape = timeStamp - escapeAt < ESCAPE_MS;
    escapeAt = key === 'Escape' ? timeStamp : -Infinity;
    if (!altKey) return followsEscape && !ctrlKey && /^[._]$/.test(key) ? '\x1b.' : undefined;
    // On Windows, Ctrl+Alt is also AltGr, which types letters such as `ń`.
    const name = key > '~' && !(ctrlKey && /\p{L}/u.test(key)) ? (BY_CODE[code] ?? '') : key;
    if (ctrlKey) return RESERVED[name];
    return /^[._bdf]$/.test(name) ? `\x1b${name}` : undefined;
  };
}
