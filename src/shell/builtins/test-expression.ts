/** `test`, `[`, and the operators that `[[` shares with them. Follows POSIX.1-2017, test. */
import { checkLimit } from '../../kernel/limits.ts';
import { type Process, normalizePath } from '../../host/index.ts';
import { linearRegExp } from '../../kernel/regexp/linear.ts';
import { ownershipOf } from '../commands/accounts.ts';
import { patternToRegExp } from '../expansion/pattern.ts';

/** Evaluates a test expression. Returns its result, or an error message. */
export function evaluateTest(
  words: readonly string[],
  process: Process,
  isExtended: boolean,
): boolean | string {
  // Each operator is one level of recursion.
  checkLimit(words.length, 1_000, 'arguments of test');
  const or = findTopLevel(words, isExtended ? '||' : '-o');
  if (or > 0) return evaluateBoth(words, or, process, isExtended, (a, b) => a || b);
  const and = findTopLevel(words, isExtended ? '&&' : '-a');
  if (and > 0) return evaluateBoth(words, and, process, isExtended, (a, b) => a && b);
  if (words[0] === '!' && words.length > 1) {
    const inner = evaluateTest(words.slice(1), process, isExtended);
    return typeof inner === 'string' ? inner : !inner;
  }
  if (words[0] === '(' && words.at(-1) === ')')
    return evaluateTest(words.slice(1, -1), process, isExtended);
  const [a = '', operator = '', b = ''] = words;
  if (words.length === 0) return false;
  if (words.length === 1) return a !== '';
  if (words.length === 2) return unary(a, operator, process);
  if (words.length === 3 && operator === '-nt') return isNewer(a, b, process);
  if (words.length === 3 && operator === '-ot') return isNewer(b, a, process);
  if (words.length === 3 && operator === '-ef') return isSame(a, b, process);
  if (words.length === 3) return binary(a, operator, b, isExtended);
  return 'too many arguments';
}

/** Returns the index of an operator outside all parentheses, or -1. */
function findTopLevel(words: readonly string[], operator: string): number {
  let depth = 0;
  return words.findIndex((word, at) => {
    depth += Number(word === '(') - Number(word === ')');
    // In `[ "$1" = -a ]`, `-a` is an operand.
    return (
      depth === 0 &&
      word === operator &&
      at < words.length - 1 &&
      !/^(!?=|==)$/.test(words[at + 1] ?? '')
    );
  });
}

function isSame(one: string, other: string, { files, cwd }: Process): boolean {
  const [a = '', b] = [one, other].map((path) => files.follow(normalizePath(path, cwd)));
  return a === b && files.stat(a) !== undefined;
}

function evaluateBoth(
  words: readonly string[],
  at: number,
  process: Process,
  isExtended: boolean,
  join: (a: boolean, b: boolean) => boolean,
): boolean | string {
  const left = evaluateTest(words.slice(0, at), process, isExtended);
  const right = evaluateTest(words.slice(at + 1), process, isExtended);
  if (typeof left === 'string') return left;
  return typeof right === 'string' ? right : join(left, right);
}

/** `-nt`. An existing file is newer than a missing one. */
function isNewer(one: string, other: string, { files, cwd }: Process): boolean {
  const timeOf = (path: string): number =>
    files.stat(path) === undefined ? -Infinity : files.writtenAt(path);
  return timeOf(normalizePath(one, cwd)) > timeOf(normalizePath(other, cwd));
}

/** `-r` and `-w`. */
function mayUse({ files }: Process, path: string, operator: string): boolean {
  return operator === '-r' ? !files.isUnreadable(path) : files.mayWrite(path);
}

function unary(operator: string, operand: string, process: Process): boolean | string {
  const at = normalizePath(operand, process.cwd);
  // The empty path does not name the current directory.
  const entry = operand === '' ? undefined : process.files.stat(at);
  const isDevice = /^\/dev\/(null|zero|u?random|tty|std(in|out|err))$/.test(at);
  switch (operator) {
    case '-z':
      return operand === '';
    case '-n':
      return operand !== '';
    case '-e':
      return entry !== undefined || isDevice;
    case '-c':
      return isDevice;
    case '-b':
    case '-p':
      return false;
    case '-S':
      // A daemon's socket is an empty file here.
      return entry?.type === 'file' && entry.text === '' && at.endsWith('.sock');
    case '-t':
      return process.tty !== undefined;
    case '-O':
      return entry !== undefined && ownershipOf(process, at, entry).owner === process.identity.uid;
    case '-f':
      return entry?.type === 'file';
    case '-d':
      return entry?.type === 'directory';
    case '-s':
      return entry?.type === 'file' && entry.text !== '';
    case '-r':
    case '-w':
      return isDevice || (entry !== undefined && mayUse(process, at, operator));
    case '-x':
      return entry !== undefined && entry.type !== 'link' && (entry.mode & 0o111) !== 0;
    case '-h':
    case '-L':
      return process.files.entry(normalizePath(operand, process.cwd))?.type === 'link';
    default:
      return /^-[GNORSbcgkopu]$/.test(operator)
        ? `${operator} is not simulated in Kubarium`
        : `${operator}: unary operator expected`;
  }
}

function binary(a: string, operator: string, b: string, isExtended: boolean): boolean | string {
  switch (operator) {
    case '=':
    case '==':
      return isExtended ? patternToRegExp(b).test(a) : a === b;
    case '!=':
      return isExtended ? !patternToRegExp(b).test(a) : a !== b;
    case '<':
      return a < b;
    case '>':
      return a > b;
    case '=~':
      return linearRegExp(b).test(a);
    default:
      return numeric(a, operator, b);
  }
}

function numeric(a: string, operator: string, b: string): boolean | string {
  const x = Number(a);
  const y = Number(b);
  for (const [text, value] of [
    [a, x],
    [b, y],
  ] as const) {
    if (!Number.isInteger(value) || text.trim() === '')
      return `${text}: integer expression expected`;
  }
  switch (operator) {
    case '-eq':
      return x === y;
    case '-ne':
      return x !== y;
    case '-lt':
      return x < y;
    case '-le':
      return x <= y;
    case '-gt':
      return x > y;
    case '-ge':
      return x >= y;
    default:
      return `${operator}: binary operator expected`;
  }
}
