/**
 * Tracks which English text each Chinese section was written for. `lesson.lock.json` stores the
 * hashes of both. If only the English has changed since, the Chinese is stale (gate G7).
 */
import { type SourceLocation, type ReadFile } from '../read/index.ts';
import { digest } from './play-cache.ts';
import { textOf } from '../../kernel/bytes.ts';

export interface TextSection {
  readonly text: string;
  readonly place: SourceLocation;
}

export interface StaleTranslation {
  /** `one-more/hint too-many` */
  readonly key: string;
  readonly en: TextSection;
  readonly zh: TextSection;
  /** The hash of the English text that the Chinese was written for. */
  readonly hash: string;
}

/** The hashes of both languages by section: `EN ZH`. */
export type TranslationLock = Readonly<Record<string, string>>;

export const lockFile = (id: string): string => `${id}/lesson.lock.json`;

/** Returns the text below each heading of a language file. */
export function splitSections(file: string, text: string): Map<string, TextSection> {
  const pieces = new Map<string, TextSection>();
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
  bytes === undefined ? undefined : textOf(bytes).replace(/^\uFEFF/, '');

export function readLock(read: ReadFile, id: string): TranslationLock {
  return JSON.parse(decode(read(lockFile(id))) ?? '{}') as TranslationLock;
}

/** Returns the stale sections, and the lock for the current texts. */
export function compareLanguages(
  read: ReadFile,
  id: string,
): { stale: StaleTranslation[]; lock: TranslationLock } {
  const lock = readLock(read, id);
  const [en, zh] = ['en.md', 'zh-CN.md'].map((name) => {
    const file = `${id}/${name}`;
    return splitSections(file, decode(read(file)) ?? '');
  }) as [Map<string, TextSection>, Map<string, TextSection>];
  const stale: StaleTranslation[] = [];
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
