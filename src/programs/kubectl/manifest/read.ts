/**
 * Manifests from files, directories, standard input and known URLs: documents of YAML or
 * JSON as plain data, in order. Follows cli-runtime pkg/resource/visitor.go and builder.go.
 */
import type { JsonObject } from '../../../lib/json.ts';
import { decodeUnicode } from '../../../lib/text/unicode.ts';
import { type Process, normalizePath, take } from '../../../host/index.ts';
import { bytesOf } from '../../../kernel/bytes.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { FetchUrl } from '../context.ts';
import { cmdError } from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { decodeDocuments } from './decode.ts';
import { patternToRegExp } from '../../../shell/expansion/pattern.ts';
import { isOnInternet } from '../../../host/notes/missing-files.ts';
import { jsonAsYaml } from '../../../lib/yaml/json-input.ts';
import { hasCorrection } from '../../../lib/corrections.ts';

/** One object of a manifest. */
export interface Document {
  readonly object: JsonObject;
  /** The source in error messages: the file name as typed, or `STDIN`. */
  readonly source: string;
}

export interface ReadResult {
  readonly documents: readonly Document[];
  readonly errors: readonly CommandError[];
  /** Whether one plain file was named. */
  readonly isSingle: boolean;
}

const extensions = ['.json', '.yaml', '.yml'];

interface ReadOptions {
  readonly isRecursive: boolean;
  readonly fetchUrl: FetchUrl;
  /** Whether to check apiVersion and kind, as `--validate` does. */
  readonly validates: boolean;
}

/** Reads the manifests that `-f` and `-R` name. */
export function* readManifests(
  process: Process,
  names: readonly string[],
  options: ReadOptions,
): Coroutine<ReadResult> {
  const documents: Document[] = [];
  const errors: CommandError[] = [];
  const into = {
    documents,
    errors,
    validates: options.validates,
    readsJson: hasCorrection(process.machine, 'jsonManifests'),
  };
  let hasDirectory = false;
  for (const name of names) {
    if (name === '-' || isStdinPath(name)) {
      collect(decodeText(yield* readAll(process)), name === '-' ? 'STDIN' : name, into);
      continue;
    }
    const isDirectory = process.files.stat(normalizePath(name, process.cwd))?.type === 'directory';
    hasDirectory ||= isDirectory;
    for (const { text, source } of filesOf(process, name, options)) {
      if (text.includes('\ufffd')) process.printError(encodingNote(source));
      collect(text, source, into);
    }
  }
  const isSingle =
    !hasDirectory && names.length === 1 && names[0] !== '-' && documents.length === 1;
  return { documents, errors, isSingle };
}

/** The real kubectl replaces invalid bytes without a word. */
const encodingNote = (file: string): string =>
  `Kubarium: ${file} has bytes that are not UTF-8, which kubectl reads as \ufffd. Save the file as UTF-8.\n`;

export const isStdinPath = (path: string): boolean => path === '/dev/stdin' || path === '/dev/fd/0';

/** Reads all of standard input. */
export function* readAll(process: Process): Coroutine<string> {
  let text = '';
  for (;;) {
    const part = yield* take(process.stdin);
    if (part === undefined) return text;
    text += part;
  }
}

interface ManifestFile {
  readonly text: string;
  readonly source: string;
}

function filesOf(
  process: Process,
  name: string,
  { isRecursive, fetchUrl }: ReadOptions,
): readonly ManifestFile[] {
  if (/^https?:\/\//.test(name)) {
    const text = fetchUrl(name);
    if (text !== undefined) return [{ text: decodeText(text), source: name }];
    throw urlError(process, name);
  }
  const path = normalizePath(name, process.cwd);
  const entry = process.files.open(path);
  if (entry?.type === 'file') return [{ text: decodeText(entry.text), source: name }];
  if (entry?.type === 'directory') {
    const found = inDirectory(process, name, isRecursive);
    if (found.length > 0) return found;
    throw cmdError(
      `error reading [${name}]: recognized file extensions are [${extensions.join(' ')}]`,
    );
  }
  const matches = expandGlob(process, name);
  if (matches.length > 0) return matches;
  throw cmdError(`the path ${JSON.stringify(name)} does not exist`);
}

/**
 * Decodes UTF-16 if there is a byte order mark, and otherwise replaces invalid UTF-8 with U+FFFD.
 * Follows golang.org/x/text (unicode.BOMOverride).
 */
function decodeText(text: string): string {
  if (/^(\udcff\udcfe|\udcfe\udcff)/.test(text)) return decodeUnicode(bytesOf(text));
  return text.replaceAll(/(?<![\ud800-\udbff])[\udc80-\udcff]/g, '\ufffd');
}

function urlError(process: Process, url: string): CommandError {
  const host = /^https?:\/\/([^/:?#]*)/.exec(url)?.[1] ?? '';
  if (isOnInternet(process, url))
    return cmdError(`unable to read URL "${url}": Kubarium has no copy of it`);
  const server = /^nameserver\s+(\S+)/m.exec(process.files.read('/etc/resolv.conf') ?? '')?.[1];
  return new CommandError(
    `Unable to connect to the server: dial tcp: lookup ${host} on ` +
      `${server ?? '127.0.0.53'}:53: no such host`,
  );
}

function inDirectory(
  process: Process,
  name: string,
  isRecursive: boolean,
): readonly ManifestFile[] {
  const path = normalizePath(name, process.cwd);
  return (process.files.list(path) ?? []).flatMap((child): readonly ManifestFile[] => {
    const source = `${name.replace(/\/$/, '')}/${child}`;
    const entry = process.files.stat(`${path}/${child}`);
    if (entry?.type === 'directory') return isRecursive ? inDirectory(process, source, true) : [];
    if (entry?.type !== 'file' || !extensions.some((end) => child.endsWith(end))) return [];
    return [{ text: decodeText(process.files.read(`${path}/${child}`) ?? ''), source }];
  });
}

/** Expands a glob such as `'*.json'` that the shell did not expand, as kubectl does. */
function expandGlob(process: Process, name: string): readonly ManifestFile[] {
  const slash = name.lastIndexOf('/');
  const pattern = name.slice(slash + 1);
  if (!/[*?[]/.test(pattern)) return [];
  const directory = name.slice(0, slash + 1);
  const regex = patternToRegExp(pattern, { isPath: true });
  return (process.files.list(normalizePath(directory, process.cwd)) ?? [])
    .filter((child) => regex.test(child))
    .flatMap((child) => {
      const text = process.files.read(normalizePath(directory + child, process.cwd));
      return text === undefined ? [] : [{ text: decodeText(text), source: directory + child }];
    });
}

function collect(
  text: string,
  source: string,
  into: { documents: Document[]; errors: CommandError[]; validates: boolean; readsJson: boolean },
): void {
  const yaml = into.readsJson ? jsonAsYaml(text) : text;
  const { objects, error } = decodeDocuments(yaml, source, into.validates);
  into.documents.push(...objects.map((object) => ({ object, source })));
  if (error !== undefined) into.errors.push(error);
}
