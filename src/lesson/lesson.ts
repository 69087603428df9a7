/** A lesson as data: what there is to do, and how history shows that it was done. No code, no prose. */
export type { LessonMove } from '../world/session-file.ts';
export type * from './lesson-view.ts';

/** A boolean over the cluster in the Common Expression Language: see `scope.ts`. */
export type Expression = string;

/** Part of a Kubernetes object: some object must have at least this. */
export type PartialObject = Readonly<Record<string, unknown>> & { readonly kind: string };

/**
 * Step by step with words; a broken cluster with goals alone; shown by somebody who has notes; a cluster
 * to play with, whose one step has no goal.
 */
export type LessonKind = 'lesson' | 'challenge' | 'demo' | 'sandbox';

/** The broad area of a lesson or a challenge. */
export type Topic =
  | 'basics'
  | 'workloads'
  | 'networking'
  | 'configuration'
  | 'storage'
  | 'scheduling'
  | 'security'
  | 'observability'
  | 'cluster';

export type Difficulty = 'beginner' | 'intermediate' | 'advanced';

/** Where a lesson stands among others. */
export interface Syllabus {
  readonly topic?: Topic;
  readonly difficulty?: Difficulty;
  /** Ids of the exam bullets that it teaches, such as `D2.2`: see `read/exam-bullets-data.ts`. */
  readonly bullets?: readonly string[];
  /** Lessons that it builds on. */
  readonly requires?: readonly string[];
  /** Notions, such as `deployment.rolling-update`. */
  readonly teaches?: readonly string[];
  /** Domains that it touches, by exam: see `read/syllabus.ts`. */
  readonly curriculum?: Readonly<Record<string, readonly string[]>>;
}

export interface Lesson extends Syllabus {
  /** A permanent slug; the order of lessons is the course's business. */
  readonly id: string;
  /** `lesson` without it. */
  readonly kind?: LessonKind;
  readonly minutes: number;
  readonly world: { readonly name: string; readonly seed: number };
  readonly setup: Setup;
  /** Names for objects, which commands in the prose (`{stray}`) and expressions use. */
  readonly names: Readonly<Record<string, Expression>>;
  readonly steps: readonly Step[];
}

/** A file that a setup writes and does not apply. */
export interface StarterFile {
  /** Absolute, or relative to the home directory. */
  readonly path: string;
  readonly text: string;
  /** The laptop without it. */
  readonly machine?: string;
}

/** Prepares the cluster before the lesson, or one of its steps, begins. */
export interface Setup {
  readonly files?: readonly StarterFile[];
  /** Files in the learner's home directory, which are applied. */
  readonly apply: readonly { readonly path: string; readonly text: string }[];
  /** What is done after that, where no learner sees it. */
  readonly run?: readonly SetupAction[];
  /** The lesson or step begins when this is true. */
  readonly until?: Expression;
}

/** A command of a shell, a fault in the words of `faultOf`, or time that passes before the next. */
export type SetupAction =
  { readonly command: string } | { readonly fault: string } | { readonly waitMs: number };

export interface Step extends Permissions {
  readonly id: string;
  /** The edition of the lesson that added this step; 1 without it. */
  readonly edition?: number;
  readonly setup?: Setup;
  /** The manifest that the step is about: the editor opens it. Relative to the learner's home. */
  readonly open?: string;
  readonly predict?: Prediction;
  /** Empty in a question-only step. */
  readonly goals: readonly Goal[];
  /** Makes it a question-only step, which is solved when all of them are answered correctly. */
  readonly questions?: readonly Quiz[];
  readonly hints: readonly Hint[];
  readonly quiz?: Quiz;
  /** Where to look when something happens. */
  readonly camera?: readonly Cue[];
  /** Trouble that comes by itself. */
  readonly faults?: readonly ScriptedFault[];
}

/** Which commands the console takes until the step is solved, written as in a `CommandRule`. */
export interface Permissions {
  /** Of the programs that these name, nothing else. Looking is free. */
  readonly allow?: readonly string[];
  readonly deny?: readonly string[];
}

/** A question that the simulation answers. */
export interface Prediction {
  readonly id: string;
  /** When what was asked about has been done: from then on nobody can guess any more. */
  readonly done: Expression;
  /** Simulated ms from then on until the answer is seen. */
  readonly afterMs: number;
  /** One of these comes true. */
  readonly options: Readonly<Record<string, Expression>>;
}

/** What is judged: exactly one of these. */
export interface Condition {
  /** There is such an object. */
  readonly assert?: PartialObject;
  /** There is no such object. */
  readonly error?: PartialObject;
  readonly cel?: Expression;
  /** Holds at each moment since the step began. */
  readonly always?: Expression;
  /** Holds at no moment since the step began. */
  readonly never?: Expression;
  /** Has held at some moment since the step began. */
  readonly eventually?: Expression;
  /** What became of requests since the step began. */
  readonly traffic?: Traffic;
  /** Which commands were used since the step began. */
  readonly history?: CommandRule;
  /** Something that the learner types or clicks. */
  readonly answer?: AnswerRule;
}

export interface Goal extends Condition {
  readonly id: string;
  /** Of `always` and `never`: they must hold until this does, and it has to come. */
  readonly until?: Expression;
  /** Simulated ms for which it must hold without a break before it counts. */
  readonly holdForMs?: number;
  /** Goals that must have been met before this one is looked at. */
  readonly needs?: readonly string[];
}

export interface Traffic {
  /** The receiver; in the namespace `default` unless it names another. */
  readonly to: {
    readonly kind: 'Service' | 'Pod' | 'Ingress';
    readonly name: string;
    readonly namespace?: string;
  };
  /** Only requests of this sender count. A label is one of the sending Pod's. */
  readonly from?:
    | { readonly isBrowser: true }
    | { readonly machine: string }
    | { readonly pod: string }
    | { readonly label: string; readonly value: string };
  /** An answer is a success only if its body contains this. */
  readonly body?: string;
  /** The share that is answered, from 0 to 1: `{is: '>=', than: 0.99}`. */
  readonly success: Comparison;
  /** So many must have come to their end before anything can be said. */
  readonly least: number;
}

export interface Comparison {
  readonly is: '>=' | '>' | '==' | '<=' | '<';
  readonly than: number;
}

/**
 * Commands as they are typed, compared by what they mean: `kubectl delete pod --force` stands for
 * `kubectl delete --force=true po/web`, too.
 */
export interface CommandRule {
  /** Each of these worked, in any order. */
  readonly used: readonly string[];
  /** None of these was tried. */
  readonly notUsed: readonly string[];
  /** Of the programs that these name, nothing else was tried. Looking is free. */
  readonly only?: readonly string[];
  /** The most commands that change something: looking is free. */
  readonly max?: number;
}

/** `cel` sees it as `answer`: a text, a number, or the object as it is now (null when it is gone). */
export interface AnswerRule {
  readonly type: 'text' | 'number' | 'object';
  readonly cel: Expression;
}

export interface Hint {
  readonly id: string;
  /** It comes by itself when this is so; without it, it is given on request, in its turn. */
  readonly when?: Expression;
}

/** A question that the lesson itself answers, when its step is solved. */
export interface Quiz {
  readonly id: string;
  /** One is right; all that are right; the right order; each with its partner. */
  readonly type: 'single' | 'multi' | 'order' | 'match';
  readonly options: readonly string[];
  /**
   * The right ones; for `order`, all of them in order; for `match`, the partner of each option, in the
   * options' order.
   */
  readonly answer: readonly string[];
}

/** Where to look when something happens, with words for those who do not see it. */
export interface Cue {
  readonly id: string;
  /** It comes when this becomes true, once a step. */
  readonly when: Expression;
  /** `deploy/web`, `machine/worker-1`, or a name of the lesson's: `{stray}`. */
  readonly follow?: string;
  /** With the Pods that it owns, selects or runs. */
  readonly depth?: 'pods';
  /** `near` goes there; `all` shows the whole stage. */
  readonly view: 'near' | 'all';
  /** What else is marked, written as in `follow`. */
  readonly highlight: readonly string[];
  /** Simulated seconds a second while it is the newest cue. */
  readonly speed?: number;
  /** Time stands still when this becomes true. */
  readonly pauseOn?: Expression;
}

/** Something breaks by itself, once a step: when this is true, or so long after the step began. */
export interface ScriptedFault {
  readonly when?: Expression;
  readonly afterMs?: number;
  /** In the words of `faultOf`, with the lesson's names: `power-off {home}`. */
  readonly fault: string;
}

/** What somebody needed to solve a step. */
export interface Cost {
  /** Commands and actions of the hand that changed something. */
  readonly actions: number;
  /** Objects that were written: one `apply` can hide many. */
  readonly objects: number;
  /** Simulated seconds from the first action until it was solved. */
  readonly seconds: number;
  /** Simulated seconds with a workload or a node that was not ready. */
  readonly unreadySeconds: number;
}
