/** Characters that look like shell syntax, and come from a word processor or an input method. */
import { lookalikeDashes as dashes, lookalikes, toAscii } from '../../../lib/lookalikes.ts';
import type { CommandFinding } from '../invocation.ts';
import type { LastCommand } from '../last-command.ts';
import { hasFlagBelow, tableOf } from '../tool-tables.ts';

const dash = new RegExp(`[${dashes}]`);
const suspects = new RegExp(
  `-?[${dashes}][-${dashes}]*|[ａ-ｚＡ-Ｚ０-９]+|${lookalikes.source}`,
  'g',
);
const chinese = /\p{Script=Han}/u;
/** Quoted text, with plain or typographic quotes, and comments. */
const passages = /'[^']*'|"(?:\\.|[^"\\])*"|[“”][^“”]*[“”]|‘[^‘’]*’|\s#.*/g;

/** Replaces all such characters, except in text where they may be meant. */
export function checkCharacters(line: string, last: LastCommand): CommandFinding | undefined {
  const isBroken = last.hasFailed || last.isUnfinished;
  if (!isBroken && /^(#|(echo|printf) [^|>｜＞》]*$)/.test(line)) return undefined;
  const found = new Map<string, string>();
  const corrected = line.replaceAll(suspects, (typed: string, at: number) => {
    if (mayBeMeant(line, at, typed, last)) return typed;
    const meant = plainForm(typed, line.slice(0, at), line.slice(at + typed.length));
    found.set(typed, meant);
    return meant;
  });
  const [first] = found.keys();
  if (first === undefined) return undefined;
  const hasRun = !isBroken && last.status === 0;
  const visible = [...found].filter(([, meant]) => meant.trim() !== '').slice(0, 4);
  const code = `U+${first.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
  return {
    problem:
      visible.length === 0
        ? { is: 'invisibleCharacter', code }
        : {
            is: 'characters',
            typed: visible.map(([typed]) => typed),
            meant: [...new Set(visible.map(([, meant]) => meant))],
            hasRun,
          },
    // The same command cannot be repeated, because its result exists.
    corrected:
      hasRun &&
      /\b(create|run|install|annotate|sed|mv)\b|>>/.test(line) &&
      !line.includes('--dry-run')
        ? undefined
        : corrected,
    isFinal: hasRun,
  };
}

function mayBeMeant(
  line: string,
  at: number,
  typed: string,
  { hasFailed, output }: LastCommand,
): boolean {
  if (toAscii(typed) === '') return false;
  const [before, after] = [line.slice(0, at), line.slice(at + typed.length)];
  if (!hasFailed && isSearched(before, after)) return true;
  if (isInsideName(before, typed, after)) return false;
  const passage = [...line.matchAll(passages)].find(
    ({ index, 0: text }) => index <= at && at < index + text.length,
  );
  if (passage !== undefined) {
    const { index, 0: text } = passage;
    const isEdge = at === index || at === index + text.length - 1;
    if (isEdge)
      return (
        text.includes(' #') ||
        chinese.test(line.charAt(index - 1)) ||
        (!hasFailed && chinese.test(text))
      );
    const isJson = /^.[[{｛]/.test(text);
    const isCause =
      hasFailed &&
      (isJson ? /invalid|unrecognized|pars|unmarshal/i.test(output) : output.includes(typed));
    return !isCause || chinese.test(text);
  }
  if (
    chinese.test(`${before.split(/[ =]/).at(-1)}`) ||
    (typed !== '＝' && chinese.test(after.charAt(0)))
  )
    return true;
  // An apostrophe, or a dash in a range or a sentence.
  if (typed === '’') return /\w$/.test(before) && /^\w/.test(after);
  return (
    dash.test(typed) &&
    !hasFailed &&
    !output.startsWith('No resources') &&
    !(before.endsWith(' ') && /^[a-z]/i.test(after))
  );
}

/** Whether a character is in something to find or remove, as when the learner repairs this mistake. */
const isSearched = (before: string, after: string): boolean =>
  /\bsed .*['" ]s([/#|,@])(?:(?!\1).)*$/.test(before) ||
  (/\w$/.test(before) &&
    /^\w/.test(after) &&
    /\b(grep|rm|rmdir|ls|cat|cd) [^|;&>]*$|\bmv \S*$/.test(before));

/** Whether a character is in the middle of a path, a `key=value` word or sed's replacement. */
const isInsideName = (before: string, typed: string, after: string): boolean =>
  /^(——|[－：。．／＿])$/.test(typed) &&
  /([/=]|\bsed .*)[\w.-]*\w$/.test(before) &&
  /^ ?\w/.test(after) &&
  !chinese.test(before + after);

function plainForm(typed: string, before: string, after: string): string {
  if (dash.test(typed))
    return plainDashes(typed, before.normalize('NFKC'), after.normalize('NFKC'));
  // A Chinese keyboard types its list comma for the slash.
  return typed === '、' ? '/' : toAscii(typed);
}

/** Word processors turn both one and two hyphens into a dash, so the flag's name decides. */
function plainDashes(typed: string, before: string, after: string): string {
  // A Chinese keyboard types `——` for the underscore.
  if (/\S$/.test(before)) return typed === '——' && /[A-Z]$/.test(before) ? '_' : '-';
  const [name = ''] = /^[\w-]*/.exec(after.replaceAll(new RegExp(dash, 'g'), '-')) ?? [];
  if (name === '') return /\Wf $/.test(before) ? '-' : '--';
  if (name.length === 1) return '-';
  const programs = before
    .toLowerCase()
    .split(/\s+/)
    .map((word) => (word === 'k' ? 'kubectl' : word));
  const isLong =
    name.length > 5 || programs.some((program) => hasFlagBelow(tableOf(program), name));
  return isLong || (typed.length > 1 && name.length > 2) ? '--' : '-';
}
