/**
 * Finds the difference from a solution on which an unmet goal depends. In a copy of the learner's
 * cluster, it makes the objects like the solution's until a goal is met.
 */
import type { SessionFile } from '../../session/session-file.ts';
import { clusterNamesOf } from '../../world/definition.ts';
import { Learner } from '../check/learner.ts';
import { minQuietMs } from '../check/play-attempts.ts';
import { actionText, type LearnerAction } from '../course.ts';
import { isReadOnlyLine } from '../goals/read-only-commands.ts';
import { isOutdated } from '../lesson-world.ts';
import type { Step } from '../lesson.ts';
import { withNames } from '../read/names.ts';
import type { Comparison, ObjectDifference } from './comparison.ts';
import { describeEdit } from './field-edits.ts';
import { type ObjectEdit, objectEdits, type Side } from './object-edits.ts';
import { ObjectWriter } from './object-writer.ts';
import { type SolvedLesson, solveUpTo, unplaced } from './solved-step.ts';
import { recordWrites, type WriteTimes } from './written-objects.ts';

/** The most edits that are tried. Each takes about a simulated minute, and may be tried twice. */
const maxEdits = 12;
const trialMs = 45_000;
const nothing: Comparison = { is: 'nothing' };

export function compareWithSolution(session: SessionFile, solved: SolvedLesson): Comparison {
  const { lesson } = solved.module;
  if (isOutdated(session.world, lesson.world)) return nothing;
  const [ownWrites, theirWrites]: [WriteTimes, WriteTimes] = [new Map(), new Map()];
  const copy = new Learner(lesson, session, recordWrites(ownWrites));
  const step = lesson.steps.find(({ id }) => id === copy.view.step);
  if (step === undefined) return nothing;
  const trial = new Trial(copy, step, solved.solutions[0]?.[step.id] ?? []);
  const unchanged = trial.run();
  if (unchanged !== undefined) return { is: 'right', goal: unchanged, test: trial.lastTest };

  const theirs = sideOf(solveUpTo(solved, step.id, recordWrites(theirWrites)), theirWrites);
  const { definition } = copy.world;
  const edits = (definition.clusters ? clusterNamesOf(definition) : [undefined])
    .flatMap((cluster) => objectEdits(sideOf(copy, ownWrites), theirs, cluster))
    .slice(0, maxEdits);
  const writer = new ObjectWriter(copy);
  // Edits are tried alone first, since two free choices may depend on each other, as a label and its selector do.
  for (const isAlone of edits.length > 1 ? [true, false] : [true]) {
    for (const edit of edits) {
      writer.make(edit);
      const goal = trial.run();
      if (goal !== undefined) return { ...differenceOf(edit, writer.recreated.has(edit)), goal };
      if (isAlone) writer.undo(edit);
    }
  }
  return nothing;
}

const sideOf = ({ state, view }: Learner, writes: WriteTimes): Side => ({
  state,
  writes,
  begunAt: view.steps.find(({ id }) => id === view.step)?.begunAt ?? 0,
});

function differenceOf(change: ObjectEdit, isFixed: boolean): ObjectDifference {
  const { kind, metadata } = change.object;
  const { name, namespace } = metadata;
  const object = { kind, name, namespace, cluster: change.cluster };
  return change.is === 'field'
    ? { is: 'field', object, field: describeEdit(change.edit, kind), isFixed }
    : { is: change.is, object };
}

/** Lets the copy settle, and repeats the solution's requests and pages. */
class Trial {
  /** The command or address after which a goal was met. */
  lastTest: string | undefined;
  private readonly copy: Learner;
  private readonly step: Step;
  private readonly tests: readonly LearnerAction[];
  private readonly unmet: readonly string[];

  constructor(copy: Learner, step: Step, solution: readonly LearnerAction[]) {
    this.copy = copy;
    this.step = step;
    this.tests = solution.filter(isTest);
    // A goal about the commands that were used says nothing about the objects.
    this.unmet = copy.view.goals.flatMap(({ id, isMet, why }) =>
      isMet || why?.is === 'unused' ? [] : id,
    );
    copy.openNewTerminal();
  }

  /** Returns the first goal that is met now, and was not before. */
  run(): string | undefined {
    const { copy, step } = this;
    copy.settle(trialMs, minQuietMs(step));
    for (const test of this.tests) {
      if (this.metGoal !== undefined) break;
      if (copy.missingNameIn(actionText(test)) !== undefined) continue;
      this.lastTest = withNames('visit' in test ? test.visit : actionText(test), copy.view.names);
      if ('command' in test) copy.click(test.command);
      else copy.do(unplaced(test));
      copy.wait(1_000);
    }
    return this.metGoal;
  }

  private get metGoal(): string | undefined {
    return this.copy.view.goals.find(({ id, isMet }) => isMet && this.unmet.includes(id))?.id;
  }
}

/** Whether an action sends a request to the application, from the laptop or from a Pod that exists. */
function isTest(action: LearnerAction): boolean {
  if (!('command' in action)) return 'visit' in action && action.submit === undefined;
  const inner = action.command.replace(/^kubectl .*?\bexec .*? -- /, '');
  return (
    /\b(curl|wget|nslookup)\b/.test(inner) && (inner !== action.command || isReadOnlyLine(inner))
  );
}
