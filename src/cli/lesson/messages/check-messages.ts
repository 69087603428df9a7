/** Gate G18: plays mistakes, prints the message that each gets, and follows its advice. */
import { firstSolution, formatAction } from '../../../lesson/check/attempts.ts';
import type { GateFinding } from '../../../lesson/check/findings.ts';
import { mistakesOf } from '../../../lesson/check/mistakes.ts';
import { minQuietMs, readingMs } from '../../../lesson/check/play-attempts.ts';
import { lastTaskOf } from '../../../lesson/check/play-habits.ts';
import type { Step } from '../../../lesson/lesson.ts';
import type {
  LessonSource,
  PlacedAction,
  Reject,
  SourceLocation,
} from '../../../lesson/read/index.ts';
import { playPair } from './check-pairs.ts';
import { glanceMs, HelpedLearner } from './helped-learner.ts';

export interface MessageOptions {
  readonly seed: number;
  /** How many mistakes to make, besides the lesson's rejects. */
  readonly mistakes: number;
  readonly step?: string | undefined;
}

export interface MessageReport {
  readonly lines: string[];
  readonly problems: GateFinding[];
}

interface Trial {
  readonly name: string;
  readonly step: Step;
  readonly place: SourceLocation;
  readonly actions: readonly PlacedAction[];
  /** The actions that follow if the message offers no remedy. */
  readonly correction?: readonly PlacedAction[];
  readonly reject?: Reject;
}

/** The most pieces of advice that are followed after one mistake. */
const maxRounds = 4;

export async function checkMessages(
  source: LessonSource,
  options: MessageOptions,
): Promise<MessageReport> {
  const report: MessageReport = { lines: [], problems: [] };
  if (options.step === undefined) report.lines.push(...(await readAlongSolution(source)));
  for (const trial of trialsOf(source, options)) {
    const result = await play(source, trial);
    report.lines.push(
      `${source.lesson.id} ${trial.step.id} ${trial.name}`,
      ...result.lines.map((line) => `  ${line}`),
    );
    report.problems.push(...result.problems);
    if (trial.reject === undefined) continue;
    const { outcome, lines } = await playPair(source, trial.reject);
    report.lines.push(`  then the solution: ${outcome}`, ...lines.map((line) => `    ${line}`));
  }
  return report;
}

/** Returns the messages that a learner gets who makes no mistake, apart from those that say to wait. */
async function readAlongSolution(source: LessonSource): Promise<string[]> {
  const lines: string[] = [];
  const learner = new HelpedLearner(source);
  learner.setUp();
  for (const { id, predict } of source.lesson.steps) {
    const limitMs = source.proofs.waits[id] ?? 0;
    learner.begin(id);
    learner.wait(readingMs);
    for (const action of firstSolution(source)[id] ?? []) {
      learner.act([action]);
      if (!('command' in action || 'visit' in action || 'fault' in action)) continue;
      learner.wait(glanceMs);
      const message = await learner.read();
      if (message !== undefined && message.action?.do !== 'wait')
        lines.push(
          `${source.lesson.id} ${id} solution`,
          `  $ ${summarize(action)}`,
          `  ${learner.format(message)}`,
        );
    }
    learner.until(() => learner.isSolved, limitMs);
    learner.until(() => learner.isAnswered, predict?.afterMs ?? 0);
    learner.settle(limitMs);
  }
  return lines;
}

function trialsOf(source: LessonSource, options: MessageOptions): Trial[] {
  const all = [
    ...Object.entries(source.proofs.rejects).map(([name, reject]) => ({
      name: `rejects/${name}`,
      step: reject.step,
      actions: reject.run,
      reject,
    })),
    ...mistakesOf(source, options.seed, options.mistakes).map((each) => ({
      ...each,
      name: each.type,
    })),
  ];
  const { steps } = source.lesson;
  const only = steps.find(({ id }) => id === options.step) ?? (options.step && lastTaskOf(source));
  return steps
    .filter((step) => !only || step === only)
    .flatMap((step) =>
      all
        .filter((each) => each.step === step.id)
        .map((each) => ({
          ...each,
          step,
          place: each.actions.at(-1)?.place ?? (source.places.get(step.id) as SourceLocation),
        })),
    );
}

async function play(source: LessonSource, trial: Trial): Promise<MessageReport> {
  const { step, actions, place } = trial;
  const lines = actions.map((action) => `$ ${summarize(action, trial.correction?.[0])}`);
  const fail = (cause: string): MessageReport => ({
    lines,
    problems: [{ ...place, gate: 'G18', cause: `${trial.name}: ${cause}` }],
  });
  // Each trial has a new world: pulled images and logs would outlast the undoing of another.
  const start = (done: readonly PlacedAction[]): HelpedLearner => {
    const learner = HelpedLearner.at(source, step);
    if (!learner.act(done)) learner.interrupt();
    return learner;
  };
  let learner = start(actions);
  let { correction } = trial;
  for (let round = 0; round < maxRounds; round++) {
    learner.wait(glanceMs);
    let message = await learner.read();
    lines.push(learner.format(message));
    if (learner.isSolved) break;
    if (message === undefined || (message.isNeutral && message.action?.do === 'more')) {
      learner.settle(source.proofs.waits[step.id] ?? 0, minQuietMs(step));
      const later = await learner.read();
      if (later?.id !== message?.id) lines.push('… later', learner.format(later));
      message = later;
    }
    const text = learner.format(message);
    if (message?.action?.do === 'replace')
      learner = start(
        actions.slice(
          0,
          actions.findLastIndex((each) => 'command' in each),
        ),
      );
    const isGone = message && (await learner.follow(message, place));
    if (isGone === false) return fail(`following this message does not help: ${text}`);
    if (isGone) lines.push('… followed');
    else if (correction === undefined || learner.isSolved) break;
    else {
      lines.push('… the solution');
      if (!learner.act(correction)) learner.interrupt();
    }
    if (message?.action?.do !== 'wait') correction = undefined;
  }
  return { lines, problems: [] };
}

/** Returns an action as one line. An altered file is shown by the lines that differ. */
function summarize(action: PlacedAction, right?: PlacedAction): string {
  if (!('write' in action)) return formatAction(action).replace(/\n[^]*/, ' …');
  if (!right || !('write' in right) || right.place !== action.place) return `# ${action.write}`;
  const [before, after] = [right.text.split('\n'), action.text.split('\n')];
  const at = before.findIndex((line, index) => line !== after[index]);
  const change =
    after.length < before.length ? `without "${before[at]?.trim()}"` : `"${after[at]?.trim()}"`;
  return `# ${action.write}, line ${at + 1}: ${change}`;
}
