/**
 * grep, following GNU grep 3.8.
 *
 * Simplified (Text tools): `grep` has no colours, and does not detect binary files.
 */
import { type Files, type Program, normalizePath, type Process } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import { command, failWith, forEachLine, readOperand, type ParsedArgs } from '../command.ts';
import { patternToRegExp } from '../pattern.ts';
import { posixToRegExpSource } from '../posix-regexp.ts';

/** Compiles the pattern. Each of its lines is an alternative. Throws a SyntaxError. */
function expressionOf(words: ParsedArgs, pattern: string): RegExp {
  const source = (text: string) => {
    if (words.has('F')) return text.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&');
    return words.has('P')
      ? text.replace(/^(.*)\\K/, '(?<=$1)')
      : posixToRegExpSource(text, words.has('E'));
  };
  const any = pattern.split('\n').map(source).join('|');
  const whole = words.has('w')
    ? `(?<!\\w)(?:${any})(?!\\w)`
    : words.has('x')
      ? `^(?:${any})$`
      : any;
  return linearRegExp(whole, words.has('i') ? 'gi' : 'g');
}

/** Lists the files under a directory recursively, sorted by name. */
function listRecursively(
  files: Files,
  path: string,
  isIncluded: (name: string, isDirectory?: boolean) => boolean,
): readonly string[] {
  return (files.list(path) ?? []).toSorted().flatMap((name) => {
    const inner = `${path.replace(/\/$/, '')}/${name}`;
    const type = files.entry(inner)?.type;
    if (type === 'directory')
      return isIncluded(name, true) ? listRecursively(files, inner, isIncluded) : [];
    return type === 'file' && isIncluded(name) ? [inner] : [];
  });
}

function pathsOf(
  files: Files,
  cwd: string,
  words: ParsedArgs,
  operands: readonly string[],
): readonly string[] {
  if (!words.has('r')) return operands;
  const isLike = (name: string, option: string) =>
    words.values(option).some((pattern) => patternToRegExp(pattern).test(name));
  const isIncluded = (name: string, isDirectory = false) =>
    isDirectory
      ? !isLike(name, 'exclude-dir')
      : (!words.has('include') || isLike(name, 'include')) && !isLike(name, 'exclude');
  return (operands.length === 0 ? ['.'] : operands).flatMap((path) => {
    const at = path.startsWith('/') ? path : `${cwd}/${path}`;
    if (files.stat(at)?.type !== 'directory') return [path];
    const root = at.replace(/\/$/, '');
    return listRecursively(files, root, isIncluded).map((inner) => {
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
    n,line-number o,only-matching P,perl-regexp q,quiet,silent
    r,R,recursive,dereference-recursive s,no-messages v,invert-match w,word-regexp
    x,line-regexp`,
    noEffect: 'a,text color,colour=? G,basic-regexp I line-buffered U,binary',
    counts: 'ABCm',
    number: 'C',
  },
  function* (process, words) {
    const operands = [...words.operands];
    const given = [...words.values('e')];
    const file = words.value('f');
    const listed = file === undefined ? '' : yield* readOperand(process, file);
    if (listed === undefined) return 2;
    if (listed !== '') given.push(listed.replace(/\n$/, ''));
    const pattern =
      given.length > 1 || file !== undefined
        ? given.join('\n')
        : (words.value('e') ?? operands.shift());
    if (pattern === undefined)
      return failWith(process, 'usage: grep [OPTION]... PATTERN [FILE]...', 2);
    // A list of fixed whole lines may be long, so use a set instead of a regular expression.
    const isList =
      file !== undefined &&
      (given.length === 0 || (words.has('F') && words.has('x') && !words.has('i')));
    const list = isList ? new Set(given.flatMap((lines) => lines.split('\n'))) : undefined;
    const matches = isList ? /.+/g : expressionOf(words, pattern);
    const paths = pathsOf(process.files, process.cwd, words, operands);
    const isMany = paths.length > 1 || words.has('r') || words.has('H');
    const isNamed = isMany && !words.has('h');
    const around = (option: string) => Number(words.value(option) ?? words.value('C') ?? 0);
    const [after, before, maxCount] = [
      around('A'),
      around('B'),
      Number(words.value('m') ?? Infinity),
    ];
    const isShown = !['c', 'q', 'l', 'L'].some((option) => words.has(option));
    let total = 0;
    let status = 0;
    let hasPrinted = false;
    for (const path of paths.length === 0 ? ['-'] : paths) {
      if (words.has('s') && path !== '-' && !isReadable(process, path)) {
        status = 2;
        continue;
      }
      let [found, contextLeft, number, last] = [0, 0, 0, 0];
      const held: (readonly [number, string])[] = [];
      const shown = path === '-' ? '(standard input)' : path;
      const put = (at: number, text: string, mark: string) => {
        if ((after > 0 || before > 0) && hasPrinted && at !== last + 1) process.print('--\n');
        process.print(
          `${isNamed ? `${shown}${mark}` : ''}${words.has('n') ? `${at}${mark}` : ''}${text}\n`,
        );
        last = at;
        hasPrinted = true;
      };
      const problem = yield* forEachLine(process, path === '-' ? [] : [path], (line) => {
        number += 1;
        matches.lastIndex = 0;
        if ((list?.has(line) ?? matches.test(line)) !== words.has('v')) {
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
      if (words.has('c')) process.print(`${isNamed ? `${shown}:` : ''}${found}\n`);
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
