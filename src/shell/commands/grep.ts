/**
 * grep, following GNU grep 3.8.
 *
 * Simplified (Text tools): `grep` has no colours, and does not detect binary files. `-R` follows links
 * to files, but not to directories.
 */
import { type Files, type Program, normalizePath, type Process } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import {
  command,
  failWith,
  forEachLine,
  readOperand,
  type ParsedArgs,
  notSimulatedError,
} from '../command.ts';
import { patternToRegExp } from '../expansion/pattern.ts';
import { posixToRegExpSource } from '../../lib/posix-regexp.ts';
import { baseName } from './file-helpers.ts';

/** The syntax of PCRE that JavaScript rejects, or reads as plain letters. */
const perlOnly =
  /\\[ACEGHNPQRVXZaeghpz]|\\x\{|\[:\^?[a-z]+:\]|\(\?(?:[-a-zA-Z]+[:)]|P[<=>]|[>#|(&'\d])|\(\*[A-Z]+|[*+?}]\+/;

function perlToRegExpSource(text: string): string {
  const [lacking] = perlOnly.exec(text.replaceAll(/\\\W|\[(?!\[?:)[^[\]]*\]/g, '_')) ?? [];
  if (lacking !== undefined) throw notSimulatedError(`${lacking} in a pattern of -P`, 2);
  return text.replace(/^(.*)\\K/, '(?<=$1)');
}

/** Compiles the pattern. Each of its lines is an alternative. Throws a SyntaxError. */
function expressionOf(words: ParsedArgs, pattern: string): RegExp {
  const source = (text: string) => {
    if (words.has('F')) return text.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&');
    return words.has('P') ? perlToRegExpSource(text) : posixToRegExpSource(text, words.has('E'));
  };
  const any = pattern.split('\n').map(source).join('|');
  const whole = words.has('x')
    ? `^(?:${any})$`
    : words.has('w')
      ? `(?<!\\w)(?:${any})(?!\\w)`
      : any;
  // With the flag s, a dot also matches a carriage return.
  return linearRegExp(whole, words.has('i') ? 'gis' : 'gs');
}

const matchesOption = (words: ParsedArgs, option: string, name: string): boolean =>
  words.values(option).some((pattern) => patternToRegExp(pattern).test(name));

/** Whether a file passes `--include` and `--exclude`. */
const isIncluded = (words: ParsedArgs, name: string): boolean =>
  (!words.has('include') || matchesOption(words, 'include', name)) &&
  !matchesOption(words, 'exclude', name);

/** Lists the files under a directory recursively, sorted by name. */
function listRecursively(files: Files, path: string, words: ParsedArgs): readonly string[] {
  return (files.list(path) ?? []).toSorted().flatMap((name) => {
    const inner = `${path.replace(/\/$/, '')}/${name}`;
    const entry = files.entry(inner);
    if (entry?.type === 'directory') {
      if (matchesOption(words, 'exclude-dir', name)) return [];
      return files.isRefused(inner) ? [inner] : listRecursively(files, inner, words);
    }
    const isFile = (words.has('R') ? files.stat(inner) : entry)?.type === 'file';
    return isFile && isIncluded(words, name) ? [inner] : [];
  });
}

function pathsOf(
  files: Files,
  cwd: string,
  words: ParsedArgs,
  operands: readonly string[],
): readonly string[] {
  const isRecursive = words.has('r') || words.has('R');
  if (operands.length === 0 && !isRecursive) return ['-'];
  return (operands.length === 0 ? ['.'] : operands).flatMap((path) => {
    const at = path.startsWith('/') ? path : `${cwd}/${path}`;
    if (!isRecursive || files.stat(at)?.type !== 'directory' || files.isRefused(at))
      return path === '-' || isIncluded(words, baseName(path)) ? [path] : [];
    const root = at.replace(/\/$/, '');
    return listRecursively(files, root, words).map((inner) => {
      const rest = inner.slice(root.length + 1);
      return path === '.' && operands.length === 0 ? rest : `${path.replace(/\/$/, '')}/${rest}`;
    });
  });
}

function isReadable({ files, cwd }: Process, path: string): boolean {
  const at = normalizePath(path, cwd);
  return files.read(at) !== undefined && !files.isUnreadable(at);
}

export const grep: Program = command(
  'grep',
  {
    simulated: `A,after-context= B,before-context= c,count C,context= e,regexp= E,extended-regexp
    exclude= exclude-dir= f,file= F,fixed-strings h,no-filename H,with-filename
    i,ignore-case include= l,files-with-matches L,files-without-match m,max-count=
    n,line-number no-group-separator o,only-matching P,perl-regexp q,quiet,silent
    r,recursive R,dereference-recursive s,no-messages v,invert-match w,word-regexp
    x,line-regexp`,
    noEffect: 'a,text binary-files= G,basic-regexp I line-buffered U,binary',
    noted: 'color,colour=? T,initial-tab',
    counts: 'ABCm',
    number: 'C',
  },
  function* (process, words) {
    const operands = [...words.operands];
    const given = [...words.values('e')];
    for (const file of words.values('f')) {
      const listed = yield* readOperand(process, file);
      if (listed === undefined) return 2;
      if (listed !== '') given.push(listed.replace(/\n$/, ''));
    }
    const pattern =
      given.length > 1 || words.has('f')
        ? given.join('\n')
        : (words.value('e') ?? operands.shift());
    if (pattern === undefined)
      return failWith(process, 'usage: grep [OPTION]... PATTERN [FILE]...', 2);
    // A list of fixed whole lines may be long, so use a set instead of a regular expression.
    const isList =
      words.has('f') &&
      (given.length === 0 || (words.has('F') && words.has('x') && !words.has('i')));
    const list = isList ? new Set(given.flatMap((lines) => lines.split('\n'))) : undefined;
    const matches = isList ? /.+/g : expressionOf(words, pattern);
    const paths = pathsOf(process.files, process.cwd, words, operands);
    const isMany =
      operands.length > 1 || (paths[0] !== operands[0] && paths[0] !== '-') || words.has('H');
    const isNamed = isMany && !words.has('h');
    const around = (option: string) => Number(words.value(option) ?? words.value('C') ?? 0);
    const [after, before, maxCount] = [
      around('A'),
      around('B'),
      Number(words.value('m') ?? Infinity),
    ];
    const isShown = !['c', 'q', 'l', 'L'].some((option) => words.has(option));
    const hasSeparators = ['A', 'B', 'C'].some(words.has) && !words.has('no-group-separator');
    if (maxCount === 0) return 1;
    let total = 0;
    let status = 0;
    let hasPrinted = false;
    for (const path of paths) {
      if (words.has('s') && path !== '-' && !isReadable(process, path)) {
        status = 2;
        continue;
      }
      let [found, contextLeft, number, last] = [0, 0, 0, -1];
      const held: (readonly [number, string])[] = [];
      const shown = path === '-' ? '(standard input)' : path;
      const put = (at: number, text: string, mark: string) => {
        if (hasSeparators && hasPrinted && at !== last + 1) process.print('--\n');
        process.print(
          `${isNamed ? `${shown}${mark}` : ''}${words.has('n') ? `${at}${mark}` : ''}${text}\n`,
        );
        last = at;
        hasPrinted = true;
      };
      const problem = yield* forEachLine(process, path === '-' ? [] : [path], (line) => {
        number += 1;
        matches.lastIndex = 0;
        if (found < maxCount && (list?.has(line) ?? matches.test(line)) !== words.has('v')) {
          found += 1;
          contextLeft = after;
          if (!isShown) return found < maxCount && !words.has('q');
          for (const [at, text] of held.splice(0)) put(at, text, '-');
          if (!words.has('o')) put(number, line, ':');
          else
            for (const piece of line.match(matches) ?? [])
              if (piece !== '') put(number, piece, ':');
        } else if (contextLeft > 0 && isShown) {
          contextLeft -= 1;
          put(number, line, '-');
        } else if (before > 0) {
          held.push([number, line]);
          if (held.length > before) held.shift();
        }
        return found < maxCount || contextLeft > 0;
      });
      if (problem !== 0) status = 2;
      if (words.has('c') && !['l', 'L', 'q'].some(words.has))
        process.print(`${isNamed ? `${shown}:` : ''}${found}\n`);
      if (words.has('l') && found > 0) process.print(`${shown}\n`);
      if (words.has('L') && found === 0) process.print(`${shown}\n`);
      total += found;
    }
    if (words.has('q') && total > 0) return 0;
    return status !== 0 ? status : total > 0 ? 0 : 1;
  },
);

/** Creates an alias of grep that implies an option. */
const grepAlias = (name: string, option: string): Program => ({
  ...grep,
  name,
  main(process) {
    (process as { args: readonly string[] }).args = [name, option, ...process.args.slice(1)];
    return grep.main?.(process) as Coroutine<number>;
  },
});

export const egrep = grepAlias('egrep', '-E');
export const fgrep = grepAlias('fgrep', '-F');
