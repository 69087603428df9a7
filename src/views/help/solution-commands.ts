/** The messages that need the commands of the step's solutions. */
import { withNames } from '../../lesson/read/names.ts';
import { mayMean } from '../../lib/near-miss.ts';
import { isAttempt } from './attempts.ts';
import { compareCommands, missingStart, otherVerb } from './compare-commands.ts';
import type { CommandDifference, HelpMessage } from './message.ts';
import {
  commandsOf,
  isSamePlace,
  laptop,
  placeCommands,
  type PlacedCommand,
} from './placed-commands.ts';
import type { Situation } from './situation.ts';
import { isStated, statedText } from './spoilers.ts';

const solutionLines = ({ request: { solutions = [] }, view }: Situation): string[][] =>
  solutions.map((lines) => lines.map((line) => withNames(line, view.names)));

export const solutionCommands = (situation: Situation): string[] =>
  solutionLines(situation).flat().flatMap(commandsOf);

export const placedSolutions = (situation: Situation): PlacedCommand[] =>
  solutionLines(situation).flatMap((lines) => placeCommands(lines, laptop));

export const isInSolution = (line: string, situation: Situation): boolean =>
  [...solutionLines(situation).flat(), ...solutionCommands(situation)].some(
    (command) => compareCommands(line, command) === 'same',
  );

/** The last command got nowhere, and differs in one part from a command of a solution. */
export function nearSolution(situation: Situation, isAsked = false): HelpMessage | undefined {
  const { command: last, goals, advancedAt, disclosure, actions, request } = situation;
  if (!last || !request.text || goals.length === 0 || advancedAt >= last.action.at)
    return undefined;
  const isTried =
    last.hasFailed ||
    (isAttempt(last.action) && goals.every(({ activity, asks }) => !activity && !asks));
  if (!isTried || (disclosure === 'none' && !isAsked) || isInSolution(last.line, situation))
    return undefined;
  const stated = statedText(request.text, request.text.numbers);
  const mayTeach = isAsked || disclosure !== 'slips';
  const typed = placeCommands([last.line], last.place);
  const done = placeCommands(
    actions.map(({ text }) => text),
    laptop,
  );
  const isOpen = (command: string): boolean =>
    !/\$|\bsed\b|\{\w+\}/.test(command) &&
    [...actions, ...done].every(({ text }) => compareCommands(text, command) !== 'same');
  // The same command may follow `ssh HOST`, be a part of a script there, or be typed in a shell there.
  const pairs = placedSolutions(situation).flatMap((wanted) =>
    typed
      .filter(({ place }) => isSamePlace(place, wanted.place))
      .map(({ text }) => [text, wanted.text] as const),
  );
  if (typed.length === 1 && pairs.some((pair) => compareCommands(...pair) === 'same'))
    return undefined;
  const differences = [
    ...pairs,
    ...solutionCommands(situation).map((each) => [last.line, each] as const),
  ]
    .filter(([, wanted]) => isOpen(wanted))
    .map(
      (pair) =>
        compareCommands(...pair) ?? otherVerb(...pair) ?? (last.hasFailed && missingStart(...pair)),
    )
    .filter((each) => typeof each === 'object');
  const difference = differences.find(
    (each) => matters(each, stated, mayTeach) && !belongsToAnother(each, differences),
  );
  return (
    difference && {
      is: 'difference',
      id: `solution/${last.line}`,
      ...difference,
      isInSolution: true,
      action: { do: 'more' },
    }
  );
}

/** Whether the part that differs is right in another command, all of whose parts were typed. */
const belongsToAnother = (
  { extra: [part] }: CommandDifference,
  all: readonly CommandDifference[],
): boolean =>
  part !== undefined &&
  all.some(({ missing, extra, form }) => !form && missing.length === 0 && !extra.includes(part));

/**
 * Whether a difference is more than a free choice, such as a name.
 * @param mayTeach whether it may name a flag or a value that the task does not state.
 */
function matters(
  { missing, extra, form }: CommandDifference,
  stated: string,
  mayTeach: boolean,
): boolean {
  if (form !== undefined) return true;
  const [wanted] = missing;
  if (wanted === undefined || missing.length > 1 || extra.length > 1) return false;
  const [value = '', typed] = [wanted, ...extra].map((part) =>
    part.replace(/^-[\w-]+(=| |$)|^>+ */, ''),
  );
  if (/^(-o|--output|-i|-t|-it|-d|-y|--wait|--timeout)\b/.test(wanted)) return false;
  const isSameKind = typed === undefined || wanted.startsWith('-') === extra[0]?.startsWith('-');
  if (!isSameKind || value === '') return isSameKind && mayTeach && typed === undefined;
  if (
    typed !== undefined &&
    (mayMean(typed, value) || value.endsWith(`/${typed.replace(/^\//, '')}`) || value.endsWith('-'))
  )
    return mayTeach || isStated(stated, value);
  // With another value that the task states, the learner may be doing another part of it.
  return isStated(stated, value) && (typed === undefined || !isStated(stated, typed));
}

/** A file that a solution applies has been saved, and not applied since. */
export function unappliedFile(situation: Situation): HelpMessage | undefined {
  const {
    actions,
    goals: [goal],
  } = situation;
  if (
    !goal ||
    (goal.finding &&
      'subject' in goal.finding &&
      goal.finding.subject?.file &&
      !goal.finding.subject.isInContainer)
  )
    return undefined;
  const applied = solutionCommands(situation).flatMap((each) =>
    /^kubectl (apply|replace) /.test(each) ? [...each.matchAll(/ (-[fk]) (?:~\/)?(\w\S*)/g)] : [],
  );
  for (const [index, { type, text }] of [...actions.entries()].toReversed()) {
    const path = text.replace('/home/learner/', '');
    const [, flag, target] = applied.find((each) => `${path}/`.startsWith(`${each[2]}/`)) ?? [];
    if (type !== 'save' || target === undefined) continue;
    const isApplied = actions
      .slice(index)
      .some(
        (each) =>
          / (apply|create|replace) /.test(each.text) &&
          (each.text.includes(target) || / -[fk] [.-]( |$)/.test(each.text)),
      );
    if (isApplied) continue;
    const home = actions.some((each) => /\bcd /.test(each.text)) ? '~/' : '';
    const action = { do: 'run', command: `kubectl apply ${flag} ${home}${target}` } as const;
    return { is: 'unapplied', id: `unapplied/${path}`, path, action, isNeutral: true };
  }
  return undefined;
}

/** Returns the first machine that a solution logs in to, unless finding it is a part of the task. */
export function machineOfTask({
  request: { solutions = [], text },
}: Situation): string | undefined {
  const [, machine] = /\bssh (\w[\w-]*)/.exec(solutions.flat().join('\n')) ?? [];
  return machine === 'control-plane' || (text && isStated(statedText(text, []), machine))
    ? machine
    : undefined;
}
