/** Scans anchors, tags and directives. Follows go-yaml v2's scannerc.go. */
import { textOf } from '../../kernel/bytes.ts';
import { type Cursor, isBlank, isBlankOrEnd, isBreak, isBreakOrEnd } from './cursor.ts';
import { scannerError } from './errors.ts';

const name = /[\w-]*/y;

/** Scans the name after `&` or `*`. */
export function anchorName(cursor: Cursor): string {
  cursor.skip();
  const found = cursor.take(name);
  const isOver = isBlankOrEnd(cursor.code()) || '?:,]}%@`'.includes(cursor.text[cursor.at] ?? '');
  if (found !== '' && isOver) return found;
  throw scannerError(cursor, 'did not find expected alphabetic or numeric character');
}

/** A tag's two parts: `!!` and `str`, `!` and `own`. */
export interface Tag {
  readonly handle: string;
  readonly suffix: string;
}

export function tagOf(cursor: Cursor): Tag {
  let tag: Tag;
  if (cursor.is('<', 1)) {
    cursor.skip(2);
    tag = { handle: '', suffix: uri(cursor) };
    if (!cursor.is('>')) throw scannerError(cursor, "did not find the expected '>'");
    cursor.skip();
  } else {
    const handle = cursor.take(/![\w-]*!?/y);
    if (handle.length > 1 && handle.endsWith('!')) tag = { handle, suffix: uri(cursor) };
    else {
      const suffix = uri(cursor, handle.slice(1), true);
      tag = suffix === '' ? { handle: '', suffix: '!' } : { handle: '!', suffix };
    }
  }
  if (isBlankOrEnd(cursor.code())) return tag;
  throw scannerError(cursor, 'did not find expected whitespace or line break');
}

function uri(cursor: Cursor, head = '', mayBeEmpty = false): string {
  const found = cursor.take(/(?:[\w;/?:@&=+$,.!~*'()[\]-]|%[\da-f]{2})*/iy);
  if (cursor.is('%')) throw scannerError(cursor, 'did not find URI escaped octet');
  if (found === '' && head === '' && !mayBeEmpty) {
    throw scannerError(cursor, 'did not find expected tag URI');
  }
  if (!found.includes('%')) return head + found;
  const bytes = found
    .match(/%..|[^]/g)
    ?.map((each) => (each.length > 1 ? parseInt(each.slice(1), 16) : each.charCodeAt(0)));
  return head + textOf(Uint8Array.from(bytes ?? []));
}

/** A `%YAML` directive with its version, or a `%TAG` directive with its handle and prefix. */
export type Directive =
  | { readonly type: 'version'; readonly version: string }
  | { readonly type: 'tag'; readonly handle: string; readonly prefix: string };

export function directiveOf(cursor: Cursor): Directive {
  cursor.skip();
  const word = cursor.take(name);
  if (word === '') throw scannerError(cursor, 'could not find expected directive name');
  if (!isBlankOrEnd(cursor.code())) {
    throw scannerError(cursor, 'found unexpected non-alphabetical character');
  }
  if (word !== 'YAML' && word !== 'TAG') throw scannerError(cursor, 'found unknown directive name');
  cursor.take(/[ \t]*/y);
  const directive = word === 'YAML' ? versionOf(cursor) : handleOf(cursor);
  cursor.take(/[ \t]*(?:#[^\r\n\0\u0085\u2028\u2029]*)?/y);
  if (!isBreakOrEnd(cursor.code())) {
    throw scannerError(cursor, 'did not find expected comment or line break');
  }
  if (isBreak(cursor.code())) cursor.takeBreak();
  return directive;
}

function versionOf(cursor: Cursor): Directive {
  const major = number(cursor);
  if (!cursor.is('.')) throw scannerError(cursor, "did not find expected digit or '.' character");
  cursor.skip();
  return { type: 'version', version: `${major}.${number(cursor)}` };
}

function number(cursor: Cursor): number {
  const digits = cursor.take(/\d{0,2}/y);
  if (digits === '') throw scannerError(cursor, 'did not find expected version number');
  if (/\d/.test(cursor.text[cursor.at] ?? '')) {
    throw scannerError(cursor, 'found extremely long version number');
  }
  return Number(digits);
}

function handleOf(cursor: Cursor): Directive {
  const handle = cursor.take(/![\w-]*!?/y);
  if (handle === '' || (handle !== '!' && !handle.endsWith('!'))) {
    throw scannerError(cursor, "did not find expected '!'");
  }
  if (!isBlank(cursor.code())) throw scannerError(cursor, 'did not find expected whitespace');
  cursor.take(/[ \t]*/y);
  const prefix = uri(cursor);
  if (isBlankOrEnd(cursor.code())) return { type: 'tag', handle, prefix };
  throw scannerError(cursor, 'did not find expected whitespace or line break');
}
