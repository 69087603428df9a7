/** Reads the files that `kubarium try` copies to the laptop. */
import { existsSync, statSync } from 'node:fs';
import path from 'node:path';
import type { HomeFile } from '../../lib/file-import.ts';
import { topFolderOf } from '../../lib/import/listing.ts';
import { readText } from '../files.ts';
import { importFiles } from '../import-files.ts';
import type { TryOptions } from './options.ts';
import { isFindingSession } from './sessions.ts';

/** The folder on the laptop for the files that flags name. No command that applies a folder reads it. */
const addedFolder = '.kubarium';

/** The user's files, and those that flags add to them. */
export class InputFiles {
  readonly own: readonly HomeFile[];
  readonly added: HomeFile[] = [];
  /** The input's folder on the laptop, with its slash, as after a drop on the page. A single file has none. */
  readonly top: string;
  private readonly input: string;

  constructor({ input, chapters }: TryOptions) {
    const isWanted = (file: string): boolean => !isFindingSession(file);
    const files = importFiles(input, chapters, [], {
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
