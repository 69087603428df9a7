/** Keeps the last exception of each version of a JavaScript file, and finds its line in the editor's text. */
import type { Ms } from '../../kernel/index.ts';
import { editScript } from '../../lib/diff/edit-script.ts';
import type {
  ProgramExceptionReport,
  ProgramSourceReport,
} from '../../lib/formats/node-exception.ts';

export interface ProgramException {
  /** The file's name, without its folder. */
  readonly name: string;
  readonly line: number;
  /** `TypeError: x is not a function`. */
  readonly error: string;
}

/** A text that a program has loaded. */
interface Version {
  readonly file: string;
  readonly runners: Set<string>;
  last?: (ProgramException & { readonly at: Ms }) | undefined;
}

const maxVersions = 100;
const maxRunners = 200;
const home = '/home/learner/';

const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** A ConfigMap's copy may have other line ends, or lack the last one. */
const normalize = (text: string): string => text.replaceAll('\r\n', '\n').trimEnd();

export class ProgramExceptions {
  /** By text, in the order in which they last started in a new Pod or process. */
  private readonly versions = new Map<string, Version>();

  /** A new Pod or process starts without an exception. A restarted container keeps it. */
  addSource({ file, source, runner }: ProgramSourceReport): void {
    const text = normalize(source);
    const version = this.versions.get(text) ?? { file, runners: new Set<string>() };
    if (version.runners.has(runner)) return;
    if (version.runners.size >= maxRunners) version.runners.clear();
    version.runners.add(runner);
    version.last = undefined;
    this.versions.delete(text);
    this.versions.set(text, version);
    const [oldest = ''] = this.versions.keys();
    if (this.versions.size > maxVersions) this.versions.delete(oldest);
  }

  addException(at: Ms, { file, source, line, error }: ProgramExceptionReport): void {
    const version = this.versions.get(normalize(source));
    if (version) version.last = { name: nameOf(file), line: Number(line), error, at };
  }

  /** Returns the last exception since a time, unless a newer version of its file has run. */
  latestSince(since: Ms): ProgramException | undefined {
    const newest = new Map([...this.versions.values()].map((one) => [nameOf(one.file), one.last]));
    return [...newest.values()]
      .flatMap((last) => (last && last.at >= since ? last : []))
      .toSorted((a, b) => a.at - b.at)
      .at(-1);
  }

  /**
   * Returns the last exception of a file's text. If that text has not run, it is the exception of the
   * last version that has, for as long as its line is unchanged.
   * @param path absolute, or below the laptop's home directory.
   */
  inFile(path: string, text: string): ProgramException | undefined {
    const shown = normalize(text);
    const same = this.versions.get(shown);
    if (same !== undefined) return same.last;
    const lines = shown.split('\n');
    const own = path.startsWith('/') ? path : home + path;
    for (const [source, { file, last }] of [...this.versions].toReversed()) {
      if (file.startsWith(home) && file !== own) continue;
      const before = source.split('\n');
      const kept = editScript(before, lines).filter(({ sign }) => sign === ' ');
      // A file in a container may have another name, so most of its lines must be the same.
      const share = nameOf(file) === nameOf(own) ? 0.5 : 0.8;
      if (file !== own && kept.length < share * before.length) continue;
      // The cause of a syntax error is often in another line.
      if (last === undefined || last.error.startsWith('SyntaxError')) return undefined;
      const moved = kept.find((edit) => edit.before + 1 === last.line);
      return moved && { ...last, line: moved.after + 1 };
    }
    return undefined;
  }
}
