/** Finds the results, lesson packs and class lists among a class's files, also in zips. */
import { concatBytes } from '../../kernel/bytes.ts';
import { decodeUnicode } from '../text/unicode.ts';
import { isToolsFile, ListingBudget, type Reading, topFolderOf } from './listing.ts';
import { listZip, type NameDecoder } from './zip.ts';

/** A file that was given, or that was found in a given folder. */
export interface GivenFile<Source> {
  /** The file's name, after the names of the folders and zips that it came in. */
  readonly path: string;
  readonly size: number;
  /** Bytes if it was in a zip. Undefined if it cannot be read. */
  readonly source: Source | Uint8Array | undefined;
  /** 0 if it was given itself, 1 at the top of a given folder or zip. A zip's only top folder does not count. */
  readonly depth: number;
}

export interface ClassFile<Source> extends GivenFile<Source> {
  /** A submission counts as a `result`. */
  readonly kind: 'result' | 'exam' | 'session' | 'pack' | 'list' | 'progress' | 'other';
  /** Why it need not be parsed for results. */
  readonly problem?: 'notResult' | 'tooLarge' | 'notUnpacked' | 'otherArchive' | 'unreadable';
}

export const maxHandedInMegabytes = 32;
/** A search ends after this many files. */
export const maxClassFiles = 10_000;
const maxQuickFiles = 2_000;
const maxFileBytes = maxHandedInMegabytes * 2 ** 20;
/** A session has its format at its start, and a result its `result` at its end. */
const sampleBytes = 16_384;
/** The limit for all that is kept from a zip, and from the zips in it. */
const maxZipBytes = 512 * 2 ** 20;
/** A zip of a term may hold a platform's zips, which hold the learners'. */
const maxZipDepth = 5;
/** A larger file in a zip is only unpacked if it has the name of a result. */
const maxRenamedBytes = 2 * 2 ** 20;

export const hasResultName = (path: string): boolean => /\.(json|txt)$/i.test(path);
export const hasZipName = (path: string): boolean => /\.zip$/i.test(path);
const archiveName = /\.(rar|7z|tar|tgz|gz|bz2|xz|zipx)$/i;
const listName = /\.(csv|tsv|xlsx?|ods)$/i;
/** Blackboard adds such a file to each attempt, in English or Chinese. */
const receiptName = /_(attempt|\u5c1d\u8bd5)_[\d-]{19}\.txt$/;

/** One search through the files that were given together. */
export class ClassFileSearch {
  /** The names of the files and folders that systems and platforms add. Nobody handed them in. */
  readonly leftOut = new Set<string>();
  /** Whether there were more than `maxClassFiles`. */
  isCut = false;
  private count = 0;
  private readonly decodeName: NameDecoder;
  private readonly isQuick: boolean;

  /** @param isQuick whether to unpack only what has the name of a result, to find out what the files are for. */
  constructor(decodeName: NameDecoder, isQuick = false) {
    this.decodeName = decodeName;
    this.isQuick = isQuick;
  }

  /** Counts a file or a folder. Returns false if it is left out. */
  admit(path: string): boolean {
    const added = path.split('/').find((name) => isToolsFile(name) || /^desktop\.ini$/i.test(name));
    if (added !== undefined) this.leftOut.add(added.replace(/^\._.*/s, '._*'));
    else if (receiptName.test(path)) this.leftOut.add('*_attempt_*.txt');
    else if (++this.count > (this.isQuick ? maxQuickFiles : maxClassFiles)) this.isCut = true;
    else return true;
    return false;
  }

  /**
   * Returns a file, or the files in it if it is a zip.
   * @param prefix what the paths in a zip start with.
   */
  *open<Source>(
    file: GivenFile<Source>,
    prefix = `${file.path}/`,
  ): Reading<Source, ClassFile<Source>[]> {
    return yield* fromMemory(this.search(file, prefix, { bytes: maxZipBytes }, 0));
  }

  private *search<Source>(
    file: GivenFile<Source>,
    prefix: string,
    room: { bytes: number },
    zips: number,
  ): Reading<Source | Uint8Array, ClassFile<Source>[]> {
    const { path, size, source } = file;
    if (source === undefined) return [refused(file, zips > 0 ? 'notUnpacked' : 'unreadable')];
    if (!hasZipName(path)) return [yield* identify(file, source, zips > 0)];
    const budget = new ListingBudget();
    const zip = { name: path, size, source, decodeName: this.decodeName };
    const entries = zips < maxZipDepth ? yield* attempt(listZip(zip, budget)) : undefined;
    if (entries === undefined) return [refused(file, 'notUnpacked')];
    for (const name of budget.skipped) this.leftOut.add(name);
    const files = entries.filter((entry) => !entry.path.endsWith('/'));
    if (files.length === 0) return [refused(file, 'notResult')];
    const top = topFolderOf(files);
    const found: ClassFile<Source>[] = [];
    for (const entry of files) {
      if (!this.admit(entry.path)) continue;
      const depth = file.depth + entry.path.slice(top.length).split('/').length;
      const inner = { path: prefix + entry.path, size: entry.size, depth, source: undefined };
      const most = hasResultName(inner.path) ? maxFileBytes : this.isQuick ? 0 : maxRenamedBytes;
      if (entry.size > most && !hasZipName(inner.path)) {
        found.push(refused<Source>(inner, reasonByName(inner.path) ?? 'tooLarge'));
        continue;
      }
      const bytes = entry.size <= room.bytes ? yield* attempt(entry.read()) : undefined;
      room.bytes -= bytes?.length ?? 0;
      const unpacked = { ...inner, source: bytes };
      const own = yield* this.search<Source>(unpacked, `${inner.path}/`, room, zips + 1);
      if (own[0]?.problem === 'notResult' && own[0].path === inner.path) room.bytes += entry.size;
      found.push(...own);
    }
    return found;
  }
}

const refused = <Source>(
  file: GivenFile<Source>,
  problem: NonNullable<ClassFile<Source>['problem']>,
): ClassFile<Source> => ({ ...file, source: undefined, kind: 'other', problem });

/** A file with the name of a result is parsed, to say what is wrong with it. */
const reasonByName = (path: string): 'otherArchive' | 'notResult' | undefined =>
  archiveName.test(path) ? 'otherArchive' : /\.json$/i.test(path) ? undefined : 'notResult';

function* identify<Source>(
  file: GivenFile<Source>,
  source: Source | Uint8Array,
  isInZip: boolean,
): Reading<Source | Uint8Array, ClassFile<Source>> {
  const { path, size } = file;
  const length = Math.min(size, sampleBytes);
  const parts = [
    yield { source, start: 0, length },
    yield { source, start: size - length, length },
  ];
  const text = decodeUnicode(concatBytes(parts));
  const kind = archiveName.test(path) ? 'other' : kindOf(text);
  if (kind === 'progress') return { ...file, kind, problem: 'notResult' };
  if (kind === 'other') {
    const isPlainText = /^[^/]*\.txt$/i.test(path) && !text.includes('{');
    if (!isInZip && text !== '' && (listName.test(path) || isPlainText))
      return { ...file, kind: 'list', problem: 'notResult' };
    const reason = reasonByName(path);
    if (reason !== undefined) return refused(file, reason);
  }
  return size > maxFileBytes ? { ...refused(file, 'tooLarge'), kind } : { ...file, kind };
}

function kindOf(text: string): ClassFile<unknown>['kind'] {
  // A progress file contains sessions and exams.
  if (/"format"\s*:\s*"kubarium-progress"/.test(text)) return 'progress';
  if (/"format"\s*:\s*"kubarium-submission"/.test(text)) return 'result';
  if (/"format"\s*:\s*"kubarium-lessons"/.test(text)) return 'pack';
  if (/"format"\s*:\s*"kubarium-exam"/.test(text)) return 'exam';
  if (!/"format"\s*:\s*"kubarium-session"/.test(text)) return 'other';
  return /"result"\s*:\s*\{\s*"(name|at|reached|edition|release|goalEditions)"/.test(text)
    ? 'result'
    : 'session';
}

/** Returns undefined if a zip, or a file in it, cannot be unpacked. */
function* attempt<Source, Result>(
  reading: Reading<Source, Result>,
): Reading<Source, Result | undefined> {
  try {
    return yield* reading;
  } catch {
    return undefined;
  }
}

/** Answers the requests for files that are in memory, and passes the others on. */
function* fromMemory<Source, Result>(
  reading: Reading<Source | Uint8Array, Result>,
): Reading<Source, Result> {
  let step = reading.next();
  while (step.done !== true) {
    const { source, start, length } = step.value;
    step = reading.next(
      source instanceof Uint8Array
        ? source.subarray(start, start + length)
        : yield { source, start, length },
    );
  }
  return step.value;
}
