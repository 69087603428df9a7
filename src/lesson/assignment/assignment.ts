/** Writes an assignment as the files of a lesson, in one language. */
import { stringify } from 'yaml';
import type { Ms } from '../../kernel/index.ts';
import { assignmentIdOf } from './assignment-id.ts';
import { createPack, readerOfPack } from '../pack.ts';
import type { ReadFile } from '../read/index.ts';
import { wordsFiles } from '../read/languages.ts';
import { namesIn } from '../read/names.ts';
import type { RecordedAction, Repetition } from './actions.ts';
import { type ProposedGoal, settleMs } from './goals.ts';
import { blocksOf, escapeText, oneLine, sentenceOf } from './markdown.ts';
import { type Question, questionSteps, type WrittenStep } from './questions.ts';
import {
  inBackground,
  inTerminal,
  printCommand,
  quote,
  survivesReading,
  writeCommand,
} from './shell-text.ts';
import type { LessonLanguage } from '../../lib/languages.ts';
import type { RecordedChoices } from '../../kernel/index.ts';
import { hasSharedStream } from '../../lib/shared-stream.ts';

export interface Assignment {
  readonly world: string;
  readonly seed: number;
  /** That of the teacher's session, whose generated names the assignment must repeat. */
  readonly book?: RecordedChoices | undefined;
  readonly start: readonly RecordedAction[];
  readonly language: LessonLanguage;
  readonly title: string;
  /** Otherwise it is an ordinary lesson, whose pack has the solution. */
  readonly isGraded: boolean;
  readonly steps: readonly AssignmentStep[];
  readonly questions: readonly Question[];
}

export interface AssignmentStep {
  readonly solution: readonly RecordedAction[];
  readonly task: string;
  readonly hints: readonly string[];
  readonly goals: readonly {
    readonly goal: ProposedGoal['goal'];
    readonly sentence: string;
    readonly points: number;
  }[];
}

/** An item of a list of actions in `lesson.yaml`, with the action that it repeats. */
interface Item {
  readonly written: string | Readonly<Record<string, string>>;
  readonly action?: RecordedAction;
}

/** The setup's last command creates this file. */
const readyFile = '/tmp/.assignment-ready';

const fixedTexts = {
  en: {
    about: 'An assignment.',
    done: 'All goals are met.',
    end: 'You have finished the assignment.',
  },
  zh: { about: '一份作业。', done: '所有目标都已达成。', end: '你已完成这份作业。' },
};

export const stepIdOf = (index: number): string => (index === 0 ? 'task' : `task-${index + 1}`);

/** The lesson's files with the teacher's solution. */
export interface WrittenLesson {
  /** A digest of what learners get, so each version has its own. */
  readonly id: string;
  readonly read: ReadFile;
}

export function writeLesson(assignment: Assignment): WrittenLesson {
  const { world, seed, book, language, isGraded } = assignment;
  const [name, version] = world.split('@');
  const { about, done, end } = fixedTexts[language];
  const steps = [
    ...assignment.steps.map((_, i) => writeStep(assignment, i)),
    ...questionSteps(assignment.questions, language, isGraded),
  ];
  const lesson = {
    ...(isGraded && { kind: 'assignment' }),
    minutes: 5 + 5 * steps.length,
    world: {
      name,
      seed,
      ...(version && { version }),
      ...(!hasSharedStream(world, book) && { random: 'by-purpose' }),
    },
    setup: {
      run: [...setupOf(assignment.start).map(({ written }) => written), `touch ${readyFile}`],
      until: `"${readyFile}" in files`,
    },
    steps: steps.map(({ step }) => step),
  };
  const solved = steps.flatMap(({ step, solution }) => (solution ? [[step.id, solution]] : []));
  const tests = { solutions: { teacher: Object.fromEntries(solved) }, rejects: {} };
  const text = `${[
    ...[`# ${escapeText(oneLine(assignment.title))}`, about],
    ...steps.flatMap(({ step, texts }) => ('goals' in step ? [...texts, '### done', done] : texts)),
    ...(isGraded ? [] : ['## end', end]),
  ].join('\n\n')}\n`;
  const readerFor = (id: string): ReadFile => {
    const yaml = stringify(
      { format: 1, id, ...lesson, ...tests },
      { lineWidth: 0, aliasDuplicateObjects: false },
    );
    const files = { [`${id}/lesson.yaml`]: yaml, [`${id}/${wordsFiles[language]}`]: text };
    return readerOfPack({ format: 'kubarium-lessons', version: 1, lessons: [id], files });
  };
  const { files } = createPack(readerFor('draft'), ['draft']);
  const id = assignmentIdOf(
    files['draft/lesson.yaml'] ?? '',
    files[`draft/${wordsFiles[language]}`] ?? '',
  );
  return { id, read: readerFor(id) };
}

function writeStep(assignment: Assignment, index: number): WrittenStep {
  const { task, goals, hints: typed } = assignment.steps[index] as AssignmentStep;
  const id = stepIdOf(index);
  const hints = typed.map(blocksOf).filter((hint) => hint !== '');
  return {
    step: {
      id,
      goals: goals.map(({ goal, points }) => ({ ...goal, ...(assignment.isGraded && { points }) })),
      hints: hints.map((_, i) => ({ id: `hint-${i + 1}` })),
      wait: '7m',
    },
    texts: [
      ...[`## step ${id}`, blocksOf(task)],
      ...goals.flatMap(({ goal, sentence }) => [`### goal ${goal.id}`, sentenceOf(sentence)]),
      ...hints.flatMap((hint, i) => [`### hint hint-${i + 1}`, hint]),
    ],
    solution: solutionOf(assignment, index).map(({ written }) => written),
  };
}

const wait = (ms: Ms): Item => ({ written: { wait: `${Math.ceil(ms / 1_000)}s` } });

/** The time that a command such as `kubectl port-forward` gets to start. */
const startMs = 2_000;

const keepsRunning = (step: Repetition): boolean => 'command' in step && step.keepsRunning === true;

/** Returns the actions that are repeated, each with the time that the cluster then needed. */
function repeated(actions: readonly RecordedAction[]) {
  const kept: { action: RecordedAction; steps: readonly Repetition[]; pauseMs: Ms }[] = [];
  for (const action of actions) {
    const { repeat: steps } = action;
    if (typeof steps !== 'string')
      kept.push({ action, steps, pauseMs: steps.some(keepsRunning) ? startMs : 0 });
    const last = kept.at(-1);
    if (last === undefined || action.settledAt <= action.at) continue;
    // Pods are evicted from a failed node after almost six minutes.
    const limit = last.action.type === 'fault' ? 400_000 : 60_000;
    const neededMs = last.steps.some(keepsRunning)
      ? action.settledAt - last.action.at + startMs
      : Math.max(0, action.settledAt - last.action.endAt) + 1_000;
    last.pauseMs = Math.min(limit, neededMs);
  }
  return kept;
}

const encoded = (command: string): string => `eval "$(${printCommand(command)})"`;

export function setupOf(start: readonly RecordedAction[]): Item[] {
  const items: Item[] = [];
  // A setup's fault is timed by the waits alone, so a wait must cover all commands before it.
  let commandsMs = 0;
  for (const { action, steps, pauseMs } of repeated(start)) {
    for (const step of steps) {
      if ('fault' in step) items.push(wait(commandsMs + 2_000), { written: step.fault });
      else {
        const command = 'write' in step ? writeCommand(step.write, step.text) : step.command;
        const written = survivesReading(command) ? command : encoded(command);
        items.push({ written: keepsRunning(step) ? inBackground(written) : written, action });
      }
    }
    if (!steps.some(keepsRunning)) commandsMs += action.endAt - action.at;
    if (pauseMs > 0) items.push(wait(pauseMs));
  }
  return items.length === 0 ? [] : [...items, wait(settleMs)];
}

/** Matches commands that change only their shell. A learner's console starts without them. */
const shellSetting = /^(cd|export|alias|source|unset)\b[^\n;&|]*$|^\w+=(\S*|\$\(.*\)|".*")$/;

export function solutionOf({ start, steps: all }: Assignment, index: number): Item[] {
  const solution = all[index]?.solution ?? [];
  const settings = (index === 0 ? start : []).filter(
    ({ type, label }) => type === 'command' && shellSetting.test(label),
  );
  // In a solution, `{word}` would be one of the lesson's names.
  const isPlain = (text: string): boolean => survivesReading(text) && namesIn(text).length === 0;
  // The commands that earlier steps left running keep their terminals.
  const earlier = repeated(all.slice(0, index).flatMap((step) => step.solution));
  let lastTerminal = 1 + earlier.flatMap(({ steps }) => steps).filter(keepsRunning).length;
  const write = (step: Repetition): Item['written'] => {
    if ('fault' in step) return step.fault;
    if ('command' in step) {
      const line =
        isPlain(step.command) && !step.command.includes('\n')
          ? step.command
          : asOneLine(step.command, isPlain);
      return step.keepsRunning ? inTerminal(line, ++lastTerminal) : line;
    }
    return isPlain(step.text) ? step : asOneLine(writeCommand(step.write, step.text), () => false);
  };
  return repeated([...settings, ...solution]).flatMap(({ action, steps, pauseMs }, i, all) => [
    ...steps.map((step) => ({ written: write(step), action })),
    ...(pauseMs > 0 && i < all.length - 1 ? [wait(pauseMs)] : []),
  ]);
}

/** Returns a command of several lines as one that the console can type. */
function asOneLine(command: string, isPlain: (text: string) => boolean): string {
  if (!isPlain(command)) return encoded(command);
  const lines = command.split('\n').map((line) => (line === '' ? "''" : quote(line)));
  return `eval "$(printf '%s\\n' ${lines.join(' ')})"`;
}
