/** Makes a beginner's mistakes from a seed, by altering a lesson's solutions. */
import { fnv1a } from '../../kernel/fnv.ts';
import { isLooking } from '../goals/read-only-commands.ts';
import type { LessonSource, PlacedAction } from '../read/index.ts';
import { firstSolution } from './attempts.ts';

export interface AlteredSolution {
  readonly step: string;
  readonly type: string;
  /** The step's actions up to the altered one, or up to the command that uses it. */
  readonly actions: readonly PlacedAction[];
  /** The rest of the solution, from the right form of the altered action. */
  readonly correction: readonly PlacedAction[];
}

/** Returns a text once for each match of a pattern, with that match replaced. */
const variants = (
  text: string,
  pattern: RegExp,
  replace: (...groups: string[]) => string,
): string[] =>
  [...text.matchAll(pattern)]
    .map(
      (match) =>
        text.slice(0, match.index) + replace(...match) + text.slice(match.index + match[0].length),
    )
    .filter((each) => each !== text);

const otherValue = (value: string): string =>
  /\d$/.test(value)
    ? value.replace(/\d+$/, (digits) => `${Number(digits) + 1}`)
    : value.replace(/(\w)(\w)$/, '$2$1');

type Alterations = Readonly<Record<string, (text: string) => string[]>>;

const ofCommands: Alterations = {
  'missing-flag': (line) =>
    variants(
      line,
      / (--[\w-]+=[^\s'"$]+|(-[nlco]|--\w[\w-]*) \w[^\s'"$]*|--[\w-]+(?= -|$)|-[fk])(?= |$)/g,
      () => '',
    ),
  'swapped-arguments': (line) =>
    variants(
      line,
      /(?<=^\S+ \S+.* )(\w[\w./:=-]*)( (?:--[\w-]+=)?)(\w[\w./:=-]*)(?= |$)/g,
      (_, a, gap, b) => `${b}${gap}${a}`,
    ),
  'other-namespace': (line) =>
    / (-n|--namespace)\b/.test(line)
      ? variants(line, /(?<= -n | --namespace[= ])[a-z][\w-]+/g, () => 'default')
      : variants(
          line,
          /^(kubectl|helm) [^|;&>]*?(?= -- |$)/g,
          (command) => `${command} -n kube-public`,
        ),
  'other-machine': (line) => [
    ...variants(line, /^(ssh \w\S* |kubectl exec .*? -- )(?=\w)/g, () => ''),
    ...variants(line, /(?<=^ssh )\w\S*/g, (name) =>
      name === 'worker-1' ? 'control-plane' : 'worker-1',
    ),
  ],
  'wrong-value': (line) => variants(line, /(?<=^\S+ \S+.*[ =/])\w[\w.:-]*(?= |$)/g, otherValue),
};

const ofFiles: Alterations = {
  'missing-line': (text) => variants(text, /^(?! *#).*\w.*\n/gm, () => ''),
  'wrong-value': (text) => variants(text, /(?<=: )\w[\w./:-]*$/gm, otherValue),
};

/** Returns up to `count` mistakes, of as many types as possible. */
export function mistakesOf(source: LessonSource, seed: number, count: number): AlteredSolution[] {
  const shuffled = Object.entries(firstSolution(source))
    .flatMap(([step, actions]) => actions.flatMap((_, index) => mistakesAt(step, actions, index)))
    .map((mistake, index) => ({ mistake, key: fnv1a(`${index} ${seed} ${source.lesson.id}`) }))
    .sort((a, b) => a.key - b.key);
  const counts = new Map<string, number>();
  return shuffled
    .map(({ mistake }) => {
      const round = counts.get(mistake.type) ?? 0;
      counts.set(mistake.type, round + 1);
      return { mistake, round };
    })
    .sort((a, b) => a.round - b.round)
    .slice(0, count)
    .map(({ mistake }) => mistake);
}

function mistakesAt(
  step: string,
  actions: readonly PlacedAction[],
  index: number,
): AlteredSolution[] {
  const action = actions[index] as PlacedAction;
  const untilCommand = actions.slice(
    index + 1,
    actions.findIndex((each, at) => at > index && 'command' in each) + 1,
  );
  const mistake = (type: string, ...last: PlacedAction[]): AlteredSolution => ({
    step,
    type,
    actions: [...actions.slice(0, index), ...last],
    correction: actions.slice(index),
  });
  const alter = (
    all: Alterations,
    text: string,
    toActions: (text: string) => PlacedAction[],
  ): AlteredSolution[] =>
    Object.entries(all).flatMap(([type, each]) =>
      each(text).map((other) => mistake(type, ...toActions(other))),
    );
  if ('write' in action)
    return alter(ofFiles, action.text, (text) => [{ ...action, text }, ...untilCommand]);
  if (!('command' in action)) return [];
  const isSkippable = untilCommand.length > 0 && !isLooking(action.command);
  // Solutions use `sed` and scripts where a learner uses the editor.
  const isTyped = !/\n|#|\b(sed|sleep|printf)\b/.test(action.command);
  return [
    ...(isSkippable ? [mistake('skipped-command', ...untilCommand)] : []),
    ...(isTyped ? alter(ofCommands, action.command, (command) => [{ ...action, command }]) : []),
  ];
}
