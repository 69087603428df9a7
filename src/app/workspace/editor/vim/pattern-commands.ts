/** `:s` and `:g`, with vim's patterns. */
import type { Pos } from '@replit/codemirror-vim-core';
import type { VimContext } from './context.ts';
import { NotSimulatedError, VimError } from './errors.ts';
import type { ExCall, ExCommands } from './ex.ts';
import { expandReplacement, splitAt, splitPattern } from './pattern.ts';
import type { Search } from './search.ts';

interface Match extends Pos {
  readonly groups: RegExpExecArray;
}

/** Returns the matches that start in some lines: all, or the first of each line. */
function findMatches(
  { buffer }: VimContext,
  query: RegExp,
  first: number,
  last: number,
  wantsAll: boolean,
): Match[] {
  const spansLines = query.source.includes('\\n');
  const text = buffer.lines.slice(first, spansLines ? undefined : last + 1).join('\n');
  const matches: Match[] = [];
  let [line, lineEnd, previousEnd] = [first, buffer.getLine(first).length, -1];
  for (const groups of text.matchAll(query)) {
    while (groups.index > lineEnd) lineEnd += buffer.getLine(++line).length + 1;
    if (line > last) break;
    const isEmptyRest = groups[0] === '' && groups.index === previousEnd;
    if (matches.at(-1)?.line !== line || (wantsAll && !isEmptyRest))
      matches.push({ line, ch: groups.index - lineEnd + buffer.getLine(line).length, groups });
    previousEnd = groups.index + groups[0].length;
  }
  return matches;
}

function summarize(matches: readonly Match[], noun: string): string {
  const lines = new Set(matches.map(({ line }) => line)).size;
  return `${matches.length} ${noun} on ${lines} line${lines === 1 ? '' : 's'}`;
}

/** Replaces matches. If it `confirms`, it asks before each one. */
function replaceMatches(
  vim: VimContext,
  matches: readonly Match[],
  replacement: string,
  confirms: boolean,
): void {
  const { buffer } = vim;
  // The end of the last replacement: its position now, and its index in the searched text.
  let origin: Pos | undefined = matches[0];
  let originIndex = matches[0]?.groups.index ?? 0;
  const locate = ({ groups }: Match): [Pos, Pos] => [
    buffer.posFromIndex(groups.index - originIndex, origin),
    buffer.posFromIndex(groups.index - originIndex + groups[0].length, origin),
  ];
  function replace(match: Match): void {
    const [from, to] = locate(match);
    const text = expandReplacement(replacement, match.groups);
    buffer.setCursor(from.line);
    buffer.replaceRange(text, from, to);
    origin = buffer.posFromIndex(text.length, from);
    originIndex = match.groups.index + match.groups[0].length;
    buffer.setCursor(buffer.textStart(origin.line));
  }
  function confirm(index: number): void {
    const match = matches[index];
    if (match === undefined) return;
    const [from, to] = locate(match);
    buffer.setSelection(to, from);
    vim.ask({
      label: `replace with ${replacement} (y/n/a/q/l)?`,
      close(key = 'q') {
        if (key === 'y' || key === 'l') replace(match);
        if (key === 'a') matches.slice(index).forEach(replace);
        else if (key !== 'q' && key !== 'l')
          confirm(key === 'y' || key === 'n' ? index + 1 : index);
      },
    });
  }
  if (confirms) return confirm(0);
  matches.forEach(replace);
  if (matches.length > 2) vim.say(summarize(matches, 'substitutions'));
}

export function patternCommands(vim: VimContext, search: Search): ExCommands {
  const { buffer } = vim;
  let previous: { pattern: string; replacement: string; flags: string } | undefined;
  let isInGlobal = false;

  function readSubstitution(text: string): NonNullable<typeof previous> {
    const delimiter = /^[^\w\s&]/.exec(text)?.[0];
    if (delimiter === undefined) {
      if (previous === undefined)
        throw new VimError('E33: No previous substitute regular expression');
      return { ...previous, flags: text.replace('&', previous.flags) };
    }
    const [pattern, rest] = splitPattern(text.slice(1), delimiter);
    const [typed, flags] = splitAt(rest, delimiter);
    if (typed.startsWith('\\=')) throw new NotSimulatedError('\\=');
    const replacement = typed.replace(/\\.|~/g, (token) =>
      token === '~' ? (previous?.replacement ?? '') : token,
    );
    return { pattern: pattern || search.pattern, replacement, flags };
  }

  function substitute({ first, last, argument, isForced }: ExCall): void {
    previous = readSubstitution(isForced ? `!${argument}` : argument);
    const { pattern, replacement, flags } = previous;
    const [all, count] = /^[gciIen]*\s*(\d+)?\s*$/.exec(flags) ?? [];
    if (all === undefined) throw new VimError(`E488: Trailing characters: ${flags}`);
    if (isInGlobal && flags.includes('c')) throw new NotSimulatedError(':g/…/s/…/…/c');
    const query = search.use(pattern, /i/i.test(flags) ? flags.includes('i') : undefined);
    const matches = findMatches(
      vim,
      query,
      count ? last : first,
      last + Number(count ?? 1) - 1,
      flags.includes('g'),
    );
    if (matches.length === 0 && !isInGlobal && !flags.includes('e')) throw search.notFound();
    if (flags.includes('n'))
      vim.say(summarize(matches, matches.length === 1 ? 'match' : 'matches'));
    else replaceMatches(vim, matches, replacement, flags.includes('c'));
  }

  function runGlobal({ first, last, hasRange, argument }: ExCall, isInverted: boolean): void {
    if (isInGlobal) throw new NotSimulatedError(':g/…/g');
    const [pattern, command] = splitPattern(argument.slice(1), argument.charAt(0));
    const matching = new Set(
      findMatches(vim, search.use(pattern), 0, Infinity, false).map(({ line }) => line),
    );
    const lines = [...buffer.lines.keys()].filter(
      (line) => matching.has(line) !== isInverted && (!hasRange || (line >= first && line <= last)),
    );
    if (lines.length === 0)
      return vim.say(
        `Pattern ${isInverted ? 'found in every line' : 'not found'}: ${search.pattern}`,
      );
    if (/^p?$/.test(command.trim())) return vim.say(lines.map(buffer.getLine).join('\n'));
    const marks = lines.map((line) => buffer.setBookmark({ line, ch: 0 }));
    return vim.runSteps(
      marks.map((mark) => () => {
        const position = mark.find();
        mark.clear();
        if (position === undefined) return;
        buffer.setCursor(position);
        isInGlobal = true;
        vim.runEx(command);
        isInGlobal = false;
      }),
    );
  }

  return {
    's[ubstitute]': substitute,
    '&': substitute,
    'g[lobal]': (call) => runGlobal(call, call.isForced),
    'v[global]': (call) => runGlobal(call, true),
    'noh[lsearch]': () => void (search.isHighlighted = false),
  };
}
