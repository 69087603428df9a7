/** Reads the files that `kubarium try` copies to the laptop. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import type { HomeFile } from '../../lib/file-import.ts';
import { findIgnored } from '../../lib/import/ignored-files.ts';
import { topFolderOf } from '../../lib/import/listing.ts';
import { readText } from '../files.ts';
import { importFiles } from '../import-files.ts';
import type { TryOptions } from './options.ts';
import { isFindingSession } from './sessions.ts';

/** The folder on the laptop for the files that flags name. No command that applies a folder reads it. */
const addedFolder = '.kubarium';

/** Returns a folder's path in its repository, and the `.gitignore` files of the folders above it there. */
function ignoreRulesAbove(folder: string): { prefix: string; rules: HomeFile[] } {
  const parent = path.dirname(folder);
  if (existsSync(path.join(folder, '.git')) || parent === folder) return { prefix: '', rules: [] };
  const { prefix, rules } = ignoreRulesAbove(parent);
  if (prefix === '' && !existsSync(path.join(parent, '.git'))) return { prefix, rules };
  const file = path.join(parent, '.gitignore');
  if (existsSync(file))
    rules.push({ path: `${prefix}.gitignore`, text: readFileSync(file, 'utf8') });
  return { prefix: `${prefix}${path.basename(folder)}/`, rules };
}

/** The user's files, and those that flags add to them. */
export class InputFiles {
  readonly own: readonly HomeFile[];
  readonly added: HomeFile[] = [];
  /** The input's folder on the laptop, with its slash, as after a drop on the page. A single file has none. */
  readonly top: string;
  private readonly input: string;

  constructor({ input, chapters, decodeName }: TryOptions) {
    const isWanted = (file: string): boolean => !isFindingSession(file);
    const files = importFiles(input, chapters, [], {
      decodeName,
      isWanted,
      takesPlainFile: true,
      isBrief: true,
    });
    if (statSync(input).isFile()) {
      this.top = topFolderOf(files);
      this.own = files;
    } else {
      // The laptop has hidden folders of its own, such as `.kube`.
      this.top = `${path.basename(path.resolve(input)).replaceAll(/^\.+|\p{Cc}/gu, '') || 'app'}/`;
      this.own = files.map((file) => ({ ...file, path: this.top + file.path }));
    }
    this.input = input;
  }

  /** Returns the paths that Git ignores, also by the rules of the repository's folders above the input. */
  ignored(): Set<string> {
    const root = path.resolve(
      statSync(this.input).isFile() ? path.dirname(this.input) : this.input,
    );
    const { prefix, rules } = ignoreRulesAbove(root);
    const inRepository = (file: string): string => prefix + file.slice(this.top.length);
    const found = findIgnored([
      ...rules,
      ...this.own.map((file) => ({ ...file, path: inRepository(file.path) })),
    ]);
    return new Set(
      this.own.map((file) => file.path).filter((file) => found.has(inRepository(file))),
    );
  }

  /** Returns the paths on the laptop that a flag's value may mean: inside the input, or from the current folder. */
  meaningsOf(value: string): string[] {
    return [value, path.relative(this.input, value)]
      .map((each) => each.split(path.sep).join('/'))
      .flatMap((each) => [this.top + each, each])
      .map((each) => path.posix.normalize(each).replace(/\/$/, ''));
  }

  /** Returns a path on the laptop as the user knows it. */
  nameOf(inHome: string): string {
    return `${inHome}/`.slice(this.top.length, -1) || '.';
  }

  /** Returns the input's file that a flag names. A path on this computer goes first. */
  find(value: string): HomeFile | undefined {
    const paths = existsSync(value)
      ? [this.top + path.relative(this.input, value).split(path.sep).join('/')]
      : this.meaningsOf(value);
    return this.own.find((file) => paths.includes(file.path));
  }

  /** Adds a copy of a file from the input or from this computer. Returns its path for a shell. */
  async add(value: string, adapt = (text: string) => text): Promise<string> {
    const inside = existsSync(value) ? undefined : this.find(value);
    const text = inside?.text ?? (await readText(value));
    return this.addText(path.basename(value), adapt(text));
  }

  addText(name: string, text: string): string {
    const file = `${addedFolder}/${this.added.length + 1}/${name.replaceAll(/[^\w.-]/g, '_')}`;
    this.added.push({ path: file, text });
    return `~/${file}`;
  }
}
