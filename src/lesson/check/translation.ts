/**
 * Which English text each piece of Chinese was written beside: `lesson.lock.json` keeps the hashes of
 * both. When only the English has changed since, the Chinese is stale (gate G7).
 */
import { type SourceLocation, type ReadFile } from '../read/index.ts';
import { digest } from './play-cache.ts';

export interface Piece {
  readonly text: string;
  readonly place: SourceLocation;
}

export interface Stale {
  /** `one-more/hint too-many` */
  readonly key: string;
  readonly en: Piece;
  readonly zh: Piece;
  /** Of the English that it was written beside. */
  readonly hash: string;
}

/** Hashes of both languages by piece: `EN ZH`. */
export type Lock = Readonly<Record<string, string>>;

export const lockFile = (id: string): string => `${id}/lesson.lock.json`;

/** The text below each heading of a language's file. */
export function piecesOf(file: string, text: string): Map<string, Piece> {
  const pieces = new Map<string, Piece>();
  let step = '';
  let isFenced = false;
  let open: { key: string; line: number; lines: string[] } = { key: 'title', line: 1, lines: [] };
  const close = (): void => {
    const piece = { text: open.lines.join('\n').trim(), place: { file, line: open.line } };
    pieces.set(open.key, piece);
  };
  for (const [i, line] of text.split('\n').entries()) {
    if (line.startsWith('```')) isFenced = !isFenced;
    const [, level = '', title = ''] = (!isFenced && /^(##+)\s+(.*?)\s*$/.exec(line)) || [];
    if (level === '') {
      open.lines.push(line);
      continue;
    }
    close();
    if (level === '##') step = title.replace(/^step /, '');
    open = { key: level === '##' ? step : `${step}/${title}`, line: i + 1, lines: [] };
  }
  close();
  return pieces;
}

export const hashOf = (text: string): string => digest(text).slice(0, 10);

const decode = (bytes: Uint8Array | undefined): string | undefined =>
  bytes === undefined ? undefined : new TextDecoder().decode(bytes);

export function readLock(read: ReadFile, id: string): Lock {
  return JSON.parse(decode(read(lockFile(id))) ?? '{}') as Lock;
}

/** What is stale, and the lock as it should be when nothing of that is left. */
export function compareLanguages(read: ReadFile, id: string): { stale: Stale[]; lock: Lock } {
  const lock = readLock(read, id);
  const [en, zh] = ['en.md', 'zh-CN.md'].map((name) => {
    const file = `${id}/${name}`;
    return piecesOf(file, decode(read(file)) ?? '');
  }) as [Map<string, Piece>, Map<string, Piece>];
  const stale: Stale[] = [];
  const now: Record<string, string> = {};
  for (const [key, piece] of en) {
    const other = zh.get(key);
    if (other === undefined) continue;
    const [hashes, before = ''] = [[piece, other].map(({ text }) => hashOf(text)), lock[key]];
    const [hash = '', written] = before.split(' ');
    if (before !== '' && hash !== hashes[0] && written === hashes[1]) {
      stale.push({ key, en: piece, zh: other, hash });
    }
    now[key] = hashes.join(' ');
  }
  return { stale, lock: now };
}
