/** Encodes a session in a link: `#s=`, a version, and the deflated file in base64url. */
import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';
import { fnv1aOfBytes } from '../../kernel/fnv.ts';
import type { SessionProblem, SavedBranch, SessionFile } from '../../worker/protocol.ts';
import { parseSession } from './check.ts';

const MARK = '#s=';
/** The version of the encoding, as one character. */
const PACKING = '1';
/** Longer links break in chats and emails. */
export const LINK_MAX = 30_000;
/** A link that unpacks to more than this is not opened. */
const UNPACKED_MAX = 16 * 1024 * 1024;

/**
 * Returns a session's fragment, or undefined if it is too long for a link. The saved state of its final
 * state is left out if there is no room for it.
 */
export const toFragment = (session: SessionFile): string | undefined =>
  fragmentOf(session) ?? fragmentOf(withoutEnd(session));

/** Returns a history without the objects, files and outputs of its saved state. */
export function withoutEnd<T extends SavedBranch | SessionFile>(history: T): T {
  const { record: savedState, branches } = history as T & SessionFile;
  const { end: _end, outputs: _outputs, ...rest } = savedState ?? {};
  return {
    ...history,
    ...(savedState === undefined ? {} : { record: rest }),
    ...(branches === undefined ? {} : { branches: branches.map(withoutEnd) }),
  };
}

function fragmentOf(session: SessionFile): string | undefined {
  const text = JSON.stringify(session);
  if (text.length > UNPACKED_MAX) return undefined;
  const fragment = MARK + packText(text);
  return fragment.length > LINK_MAX ? undefined : fragment;
}

export function fromFragment(hash: string): SessionFile | SessionProblem {
  const text = unpackText(hash.slice(MARK.length));
  return typeof text === 'string' ? parseSession(text) : text;
}

/** Returns the version of the encoding, the deflated text and a checksum. */
export function packText(text: string): string {
  const packed = deflateSync(strToU8(text), { level: 9 });
  return PACKING + toBase64Url(packed) + checksum(packed);
}

export function unpackText(letters: string): string | SessionProblem {
  const packing = letters.slice(0, 1);
  if (packing !== PACKING) return { error: 'other-version', detail: `packing “${packing}”` };
  try {
    const packed = fromBase64Url(letters.slice(1, -4));
    if (checksum(packed) !== letters.slice(1).slice(-4)) {
      return { error: 'damaged', detail: 'some of the link is missing' };
    }
    return strFromU8(inflateSync(packed, { out: new Uint8Array(sizeFor(packed)) }));
  } catch {
    return { error: 'damaged', detail: 'it could not be unpacked' };
  }
}

/** Returns the output buffer's size. Deflate compresses by about 1,000 times at most. */
const sizeFor = (packed: Uint8Array): number => Math.min(UNPACKED_MAX, packed.length * 1032 + 64);

function toBase64Url(bytes: Uint8Array): string {
  let text = '';
  for (const byte of bytes) text += String.fromCharCode(byte);
  return btoa(text).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

function fromBase64Url(letters: string): Uint8Array {
  const text = atob(letters.replaceAll('-', '+').replaceAll('_', '/'));
  return Uint8Array.from(text, (each) => each.charCodeAt(0));
}

/** Returns a four-character checksum, to detect truncated links. */
function checksum(bytes: Uint8Array): string {
  return (fnv1aOfBytes(bytes) >>> 0).toString(36).padStart(7, '0').slice(-4);
}
