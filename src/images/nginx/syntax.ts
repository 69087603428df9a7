/** Parses nginx's configuration files, with nginx's error messages: src/core/ngx_conf_file.c. */
import type { Files } from '../../host/index.ts';

/** A directive, such as `proxy_pass http://app;`, which may have a block. */
export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly block?: readonly Directive[];
  /** The location for error messages, such as ` in /etc/nginx/nginx.conf:12`. */
  readonly location: string;
}

interface Token {
  readonly kind: 'word' | ';' | '{' | '}' | 'end';
  readonly text: string;
  readonly line: number;
}

/** An error in a configuration. It is returned, not thrown. */
export class NginxConfigError {
  readonly message: string;
  constructor(message: string) {
    this.message = message;
  }
}

const prefix = '/etc/nginx';
/** Resolves a path in the configuration. */
export const absolutePath = (path: string): string =>
  path.startsWith('/') ? path : `${prefix}/${path}`;

type ParseResult = readonly Directive[] | NginxConfigError;

/** A parsed file, with what each of its `include` directives expanded to. */
interface ParsedFile {
  readonly result: ParseResult;
  readonly includes: readonly Include[];
}

type Include = readonly [name: string, location: string, result: ParseResult];

/** Caches files by path and text, because many containers have the same ones. */
const cache = new Map<string, ParsedFile>();
const cacheMax = 200;

/**
 * Parses a file into directives, with includes expanded in place. The same files mostly give the
 * same array, which must not be changed.
 */
export function readConfiguration(files: Files, path: string, from = ''): ParseResult {
  const text = files.read(path);
  if (text === undefined) {
    return new NginxConfigError(`open() "${path}" failed (2: No such file or directory)${from}`);
  }
  const key = `${path}\n${text}`;
  const cached = cache.get(key);
  if (cached?.includes.every((include) => isUnchanged(files, include))) return cached.result;
  const parser = new ConfigParser(files, path, tokensOf(text));
  const result = parser.block(false);
  if (cache.size >= cacheMax) cache.clear();
  cache.set(key, { result, includes: parser.includes });
  return result;
}

function isUnchanged(files: Files, [name, location, before]: Include): boolean {
  const now = readIncluded(files, name, location);
  if (now instanceof NginxConfigError || before instanceof NginxConfigError) return false;
  return now.length === before.length && now.every((directive, i) => directive === before[i]);
}

function readIncluded(files: Files, name: string, location: string): ParseResult {
  const found: Directive[] = [];
  for (const one of includedPaths(files, name)) {
    const directives = readConfiguration(files, one, location);
    if (directives instanceof NginxConfigError) return directives;
    found.push(...directives);
  }
  return found;
}

/** Lists a valid configuration's files, each once, in the order in which nginx reads them. */
export function configurationFiles(files: Files, path: string): readonly string[] {
  const parser = new ConfigParser(files, path, tokensOf(files.read(path) ?? ''));
  parser.block(false);
  const included = parser.includes.flatMap(([name]) => includedPaths(files, name));
  return [...new Set([path, ...included.flatMap((one) => configurationFiles(files, one))])];
}

function includedPaths(files: Files, name: string): readonly string[] {
  const path = absolutePath(name);
  if (!/[*?[]/.test(path)) return [path];
  const slash = path.lastIndexOf('/');
  const folder = path.slice(0, slash);
  const pattern = globPattern(path.slice(slash + 1));
  const names = (files.list(folder) ?? []).filter((name) => pattern.test(name));
  return names.map((name) => `${folder}/${name}`).filter((one) => files.stat(one)?.type === 'file');
}

/** Caches a pure function of directives by their array, which the containers of an image share. */
export function cachedByDirectives<T>(
  compute: (directives: readonly Directive[]) => T,
): (directives: readonly Directive[]) => T {
  const results = new WeakMap<readonly Directive[], T>();
  return (directives) => {
    const known = results.get(directives);
    if (known !== undefined) return known;
    if (!results.has(directives)) results.set(directives, compute(directives));
    return results.get(directives) as T;
  };
}

class ConfigParser {
  readonly includes: Include[] = [];
  private readonly files: Files;
  private readonly path: string;
  private readonly tokens: readonly Token[];
  private at = 0;

  constructor(files: Files, path: string, tokens: readonly Token[]) {
    this.files = files;
    this.path = path;
    this.tokens = tokens;
  }

  /** Directives up to the end of the block, or of the file. */
  block(isInner: boolean): readonly Directive[] | NginxConfigError {
    const found: Directive[] = [];
    for (;;) {
      const first = this.take();
      if (first.kind === 'end') {
        return isInner ? this.error('unexpected end of file, expecting "}"', first) : found;
      }
      if (first.kind === '}') return isInner ? found : this.error('unexpected "}"', first);
      if (first.kind !== 'word') return this.error(`unexpected "${first.text}"`, first);
      const next = this.directive(first);
      if (next instanceof NginxConfigError) return next;
      found.push(...next);
    }
  }

  private directive(first: Token): readonly Directive[] | NginxConfigError {
    const args: string[] = [];
    for (;;) {
      const token = this.take();
      const location = this.locationOf(token);
      if (token.kind === 'word') args.push(token.text);
      else if (token.kind === ';') {
        if (first.text === 'include') return this.include(args[0] ?? '', location);
        return [{ name: first.text, args, location }];
      } else if (token.kind === '{') {
        const block = this.block(true);
        return block instanceof NginxConfigError
          ? block
          : [{ name: first.text, args, block, location }];
      } else if (token.kind === '}') return this.error('unexpected "}"', token);
      else return this.error('unexpected end of file, expecting ";" or "}"', token);
    }
  }

  private include(name: string, location: string): ParseResult {
    const result = readIncluded(this.files, name, location);
    this.includes.push([name, location, result]);
    return result;
  }

  private take(): Token {
    const token = this.tokens[this.at] as Token;
    if (token.kind !== 'end') this.at += 1;
    return token;
  }

  private error(what: string, token: Token): NginxConfigError {
    return new NginxConfigError(what + this.locationOf(token));
  }

  private locationOf({ line }: Token): string {
    return ` in ${this.path}:${line}`;
  }
}

/** Compiles a glob pattern of `include`. */
const globPattern = (pattern: string): RegExp =>
  new RegExp(
    `^(?!\\.)${pattern
      .replaceAll(/[.+^${}()|\\]/g, '\\$&')
      .replaceAll('*', '.*')
      .replaceAll('?', '.')}$`,
  );

const mark =
  /\s+|#[^\n]*|([;{}])|"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|((?:\$\{\w*\}|\\.|[^\s;{}])+)/gsy;

function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  let line = 1;
  for (const [whole, sign, double, single, word] of text.matchAll(mark)) {
    // A multi-line string gets the number of its last line.
    line += whole.split('\n').length - 1;
    if (sign !== undefined) tokens.push({ kind: sign as ';', text: sign, line });
    const value = double ?? single ?? word;
    if (value !== undefined) tokens.push({ kind: 'word', text: unescaped(value), line });
  }
  return [...tokens, { kind: 'end', text: '', line }];
}

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r' };

/** Other backslashes are kept, because regular expressions need them. */
const unescaped = (text: string): string =>
  text.replaceAll(/\\(["'\\ntr])/g, (_, letter: string) => escapes[letter] ?? letter);
