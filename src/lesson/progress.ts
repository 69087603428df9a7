/**
 * How far a learner has come, read out of history: a fold over its entries and the learner's own
 * moves. What was typed is not judged, only what the cluster did. It changes nothing, so a lesson
 * can be rewound, forked and replayed like everything else.
 */
import type { Ms, TraceEntry } from '../kernel/index.ts';
import type { ClusterState } from '../world/cluster-state.ts';
import type { MachineFacts } from '../world/machine-facts.ts';
import { type HistoryRecord, recordOf } from '../world/records.ts';
import { type Watch, watchRecordOf } from '../world/watch-records.ts';
import { refusedIn } from './command-goal.ts';
import { type CompiledLesson, compile } from './compiled.ts';
import { Effort } from './effort.ts';
import type { Lesson, LessonMove, LessonView, Permissions } from './lesson.ts';
import { namesIn, withNames } from './read/names.ts';
import { Requests } from './requests.ts';
import { callKind, clockKind, containerKind, lineKind, machineKind } from './scope.ts';
import { StepProgress } from './step-progress.ts';
import { UsedCommands } from './used-commands.ts';
import { Variables } from './variables.ts';

/** The number of a setup's script. No script of the command line has it. */
export const setupRun = 0;

export class Progress {
  /** Whether what the lesson needs is there, so that its first step can begin. */
  isReady: boolean;
  private readonly compiled: CompiledLesson;
  private readonly variables: Variables;
  private readonly cluster: ClusterState;
  /** In the order of the lesson: those that have begun. */
  private steps: StepProgress[] = [];
  /** What was known of each machine when it was last looked at. */
  private readonly judged = new Map<string, MachineFacts | undefined>();
  private seen: LessonView | undefined;
  /** The step whose setup has started and which has not begun. */
  private preparing: { readonly step: string; hasScriptEnded: boolean } | undefined;

  /** @param cluster what history has come to: someone else lets it follow. */
  constructor(lesson: Lesson, cluster: ClusterState) {
    this.cluster = cluster;
    this.compiled = compile(lesson);
    this.variables = new Variables(cluster, this.compiled);
    const { until } = this.compiled;
    this.isReady = until === undefined || until.value(this.variables.lookUp) === true;
  }

  /** What the world must report for this lesson: see `World.watch`. */
  get watch(): Watch | undefined {
    return this.compiled.watch;
  }

  /** Returns whether the setup of a step has started. */
  isPreparing(step: string): boolean {
    return this.preparing?.step === step;
  }

  /** Whether the setup that has started is complete, so that its step can begin. */
  get isPrepared(): boolean {
    const { preparing, compiled } = this;
    if (preparing?.hasScriptEnded !== true) return false;
    const until = compiled.steps.find(({ id }) => id === preparing.step)?.until;
    return until === undefined || until.value(this.variables.lookUp) === true;
  }

  /** Called before an entry is followed: what was due by then is judged as things were. */
  reach(at: Ms): void {
    const hasClock = this.compiled.kinds.has(clockKind);
    for (const step of this.steps) {
      if (hasClock && step.tick(at)) this.seen = undefined;
      if (step.pass(at)) this.seen = undefined;
    }
  }

  /** Takes an entry that the cluster's state has followed. */
  take(entry: TraceEntry): void {
    const hasCalled = this.steps.at(-1)?.watch(entry) === true;
    const watched = watchRecordOf(entry);
    if (watched?.type === 'watched-ssh') return this.change(entry.at, lineKind);
    if (watched?.type === 'watched-machine') {
      this.variables.see(watched);
      for (const kind of [machineKind, containerKind]) this.change(entry.at, kind);
      return;
    }
    if (entry.record.type === 'ran' && entry.record['run'] === setupRun && this.preparing) {
      this.preparing.hasScriptEnded = true;
    }
    const record = recordOf(entry);
    const kind = hasCalled ? callKind : record && (changedBy(record) ?? this.newsIn(record));
    if (record?.type === 'input') this.variables.type(record.what);
    if (kind !== undefined) this.change(entry.at, kind);
  }

  /** Evaluates again what depends on a kind. */
  private change(at: Ms, kind: string): void {
    if (!this.compiled.kinds.has(kind)) return;
    this.variables.change(kind);
    const { until } = this.compiled;
    if (!this.isReady && until?.kinds.has(kind) === true) {
      this.isReady = until.value(this.variables.lookUp) === true;
    }
    for (const step of this.steps) step.judge(at, kind);
    this.seen = undefined;
  }

  /** Most records about a machine change nothing that a lesson sees of it. */
  private newsIn(record: HistoryRecord): string | undefined {
    if (!('machine' in record)) return undefined;
    const facts = this.cluster.facts.get(record.machine);
    if (facts === this.judged.get(record.machine)) return undefined;
    this.judged.set(record.machine, facts);
    return machineKind;
  }

  move(at: Ms, move: LessonMove): void {
    this.seen = undefined;
    const present = this.steps.at(-1);
    switch (move.do) {
      case 'begin':
        return this.begin(at, move.step);
      case 'setup':
        this.preparing = { step: move.step, hasScriptEnded: false };
        return;
      case 'show':
        if (present !== undefined) present.isShown = true;
        return;
      case 'answer':
        return this.steps
          .find(({ step }) => step.prediction?.id === move.prediction)
          ?.guess(move.option);
      case 'quiz':
        if (present?.answerQuestion(at, move.quiz, move.answer) === true) return;
        return this.steps.find(({ step }) => step.quiz?.id === move.quiz)?.choose(move.answer);
      case 'tell':
        return present?.tell(at, move.goal, move.answer);
      case 'fault':
        if (present?.step.id === move.step) present.scene.enter(move.fault, at);
        return;
      default:
      // What a later program knows of changes nothing here.
    }
  }

  private begin(at: Ms, id: string): void {
    const number = this.compiled.steps.findIndex((each) => each.id === id);
    const step = this.compiled.steps[number];
    if (step === undefined) return;
    const { cluster } = this;
    this.preparing = undefined;
    const sight = {
      lookUp: this.variables.begin(),
      objectsOf: (kind: string) => cluster.of(kind).values(),
      names: this.compiled.names.map(({ name }) => name),
      effort: new Effort(at, cluster),
      commands: new UsedCommands(),
      calls: this.compiled.kinds.has(callKind) ? new Requests(cluster) : undefined,
    };
    this.steps = [...this.steps.slice(0, number), new StepProgress(step, at, sight)];
  }

  /** The lesson's own trouble that is to come now, in the words of `faultOf`. */
  get faults(): readonly { readonly move: LessonMove; readonly fault: string }[] {
    const present = this.steps.at(-1);
    const due = present?.solvedAt === undefined ? (present?.scene.faults ?? []) : [];
    if (due.length === 0) return [];
    const { id: step = '' } = present?.step ?? {};
    const { texts } = this.variables;
    // What has no name yet cannot be broken: it is waited for.
    return due
      .filter(({ fault }) => namesIn(fault).every((name) => name in texts))
      .map(({ number, fault }) => ({
        move: { do: 'fault', step, fault: number },
        fault: withNames(fault, texts),
      }));
  }

  /** The command of a line that the console is not to take now. */
  refusedIn(line: string): string | undefined {
    return refusedIn(line, this.permissions);
  }

  private get permissions(): Permissions {
    const { step, solvedAt } = this.steps.at(-1) ?? {};
    if (solvedAt !== undefined) return {};
    return this.compiled.lesson.steps.find(({ id }) => id === step?.id) ?? {};
  }

  /** The same object until something has changed. */
  get view(): LessonView {
    this.seen ??= this.look();
    return this.seen;
  }

  private look(): LessonView {
    const { steps } = this;
    const present = steps.at(-1);
    const prediction = present?.prediction;
    const quiz = present?.quiz;
    const questions = present?.questions ?? [];
    const { allow, deny } = this.permissions;
    const cue = present?.scene.cue;
    const troubleAt = steps.flatMap(({ scene }) => scene.troubleAt);
    return {
      id: this.compiled.lesson.id,
      steps: this.compiled.steps.map(({ id }) => {
        const step = steps.find((one) => one.step.id === id);
        const { solvedAt, effort } = step ?? {};
        return {
          id,
          ...(step === undefined ? {} : { begunAt: step.begunAt }),
          ...(solvedAt === undefined ? {} : { solvedAt }),
          ...(effort === undefined ? {} : { effort }),
        };
      }),
      ...(present === undefined ? {} : { step: present.step.id }),
      ...(present?.isShown === true ? { isShown: true } : {}),
      ...((allow ?? deny) === undefined ? {} : { isRestricted: true }),
      goals: present?.goals ?? [],
      ...(prediction === undefined ? {} : { prediction }),
      ...(quiz === undefined ? {} : { quiz }),
      ...(questions.length === 0 ? {} : { questions }),
      hints: present?.step.ladder ?? [],
      advice: present?.advice ?? [],
      ...(cue === undefined ? {} : { cue }),
      ...(troubleAt.length === 0 ? {} : { troubleAt }),
      names: this.variables.texts,
    };
  }
}

/**
 * How far somebody comes in a lesson. The page's first file needs no more than this: a function that did
 * not run in a first visit comes later, with all that it alone uses.
 */
export function progressIn(lesson: Lesson, cluster: ClusterState): Progress {
  return new Progress(lesson, cluster);
}

/** The kind of thing that a record is about, if a lesson can ask for it. */
function changedBy(record: HistoryRecord): string | undefined {
  switch (record.type) {
    case 'write':
      return record.object.kind;
    case 'power':
    case 'cable':
      return machineKind;
    case 'input':
    case 'prompt':
      return lineKind;
    default:
      return undefined;
  }
}
