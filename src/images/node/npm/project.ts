/** The folder that npm works in, and its files. */
import { normalizePath, parentOf, type Process } from '../../../host/index.ts';
import { findJsonError } from '../../../lib/go/json-syntax.ts';
import { isObject, type Json, type JsonObject } from '../../../lib/json.ts';
import { fileError, npmError } from './errors.ts';
import type { Settings } from './settings.ts';

export const dependencyFields = [
  'devDependencies',
  'dependencies',
  'optionalDependencies',
] as const;

export interface Dependency {
  readonly name: string;
  readonly range: string;
  readonly field: (typeof dependencyFields)[number];
  /** Whether the command line gives its range, so that a locked version does not count. */
  readonly isNamed?: boolean;
}

export const objectOf = (value: Json | undefined): JsonObject => (isObject(value) ? value : {});

/** Returns those fields of an object that are strings. */
export const stringsOf = (value: Json | undefined): Map<string, string> =>
  new Map(
    Object.entries(objectOf(value)).filter(
      (entry): entry is [string, string] => typeof entry[1] === 'string',
    ),
  );

export const dependenciesOf = (manifest: JsonObject): readonly Dependency[] =>
  dependencyFields.flatMap((field) =>
    [...stringsOf(manifest[field])].map(([name, range]) => ({ name, range, field })),
  );

/** Returns `name@version`, if the package has both. */
export const packageIdOf = ({ name, version }: JsonObject): string | undefined =>
  typeof name === 'string' && typeof version === 'string' ? `${name}@${version}` : undefined;

/** Returns the nearest folder with a package.json or node_modules, unless a setting names one. */
export function findRoot({ files, cwd }: Process, settings: Settings): string {
  const prefix = settings.get('prefix');
  if (settings.isOn('global')) return normalizePath(`${prefix ?? '/usr/local'}/lib`, cwd);
  if (prefix !== undefined) return normalizePath(prefix, cwd);
  for (let folder = cwd; folder !== '/'; folder = parentOf(folder))
    if (files.stat(`${folder}/package.json`) ?? files.stat(`${folder}/node_modules`)) return folder;
  return cwd;
}

export class Project {
  readonly process: Process;
  readonly settings: Settings;
  readonly root: string;

  constructor(process: Process, settings: Settings, root: string) {
    this.process = process;
    this.settings = settings;
    this.root = root;
  }

  get folderName(): string {
    return this.root.slice(this.root.lastIndexOf('/') + 1);
  }

  /** Prints a message, unless npm is to be silent. */
  log(text: string): void {
    if (!this.settings.isSilent) this.process.print(text);
  }

  pathOf(name: string): string {
    return normalizePath(name, this.root);
  }

  has(name: string): boolean {
    return this.process.files.stat(this.pathOf(name)) !== undefined;
  }

  readJson(name: string): JsonObject | undefined {
    const { files } = this.process;
    const path = this.pathOf(name);
    if (files.isUnreadable(path)) throw fileError('EACCES', 'open', path);
    const text = files.read(path)?.replace(/^\uFEFF/, '');
    return text === undefined ? undefined : parseObject(name, text);
  }

  requireManifest(): JsonObject {
    const manifest = this.readJson('package.json');
    if (manifest !== undefined) return manifest;
    const prefix = 'enoent Could not read package.json: ';
    throw fileError('ENOENT', 'open', this.pathOf('package.json'), prefix);
  }

  /** Returns the version of the package in a folder, if there is one. */
  versionIn(folder: string): string | undefined {
    return stringsOf(this.readJson(`${folder}/package.json`)).get('version');
  }

  /** Writes a file with the indentation and line ends that it had. */
  writeJson(name: string, value: JsonObject): void {
    const before = this.process.files.read(this.pathOf(name)) ?? '';
    const [, lineEnd = '\n', indent = '  '] = /\{(\r?\n)([ \t]+)/.exec(before) ?? [];
    this.write(name, `${JSON.stringify(value, undefined, indent)}\n`.replaceAll('\n', lineEnd));
  }

  makeFolder(name: string): void {
    const error = this.has(name) ? undefined : this.process.files.makeDirectory(this.pathOf(name));
    if (error !== undefined) throw fileError(error, 'mkdir', this.pathOf(name));
  }

  write(name: string, text: string, mode?: number): void {
    const path = this.pathOf(name);
    this.makeFolder(parentOf(path));
    const error = this.process.files.write(path, text, mode);
    if (error !== undefined) throw fileError(error, 'open', path);
  }

  remove(name: string): void {
    const error = this.process.files.remove(this.pathOf(name));
    if (error !== undefined && error !== 'ENOENT')
      throw fileError(error, 'rmdir', this.pathOf(name));
  }
}

/** Parses a file. The error is the same in every browser, unlike that of `JSON.parse`. */
function parseObject(name: string, text: string): JsonObject {
  let cause = 'expected an object';
  try {
    const value: unknown = JSON.parse(text);
    if (isObject(value)) return value;
  } catch {
    const { at, problem } = findJsonError(text);
    cause = text.includes('\0')
      ? 'the file is not UTF-8'
      : `${problem} (line ${text.slice(0, at).split('\n').length})`;
  }
  throw npmError([
    'code EJSONPARSE',
    `JSON.parse Invalid ${name}: ${cause}`,
    `JSON.parse Note: ${name} must be actual JSON, not just JavaScript.`,
  ]);
}
