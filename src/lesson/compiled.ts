/** A lesson with its expressions compiled: once, however many engines play it. */
import type { Watch } from '../world/watch-records.ts';
import { type CompiledGoal, compileGoal } from './compiled-goal.ts';
import { type CompiledScene, compileScene } from './compiled-scene.ts';
import type { Hint, Lesson, Prediction, Quiz, Step } from './lesson.ts';
import { callKind, containerKind, type Judge, LessonScope } from './scope.ts';

export interface CompiledLesson {
  readonly lesson: Lesson;
  readonly until: Judge | undefined;
  /** In their order: a later one may use those before it. */
  readonly names: readonly { readonly name: string; readonly judge: Judge }[];
  readonly steps: readonly CompiledStep[];
  /** Kinds of things whose changes matter to it: all others can be passed over. */
  readonly kinds: ReadonlySet<string>;
  /** Kinds that its expressions read through `custom`. */
  readonly customKinds: readonly string[];
  /** What the world must report for it beside the trace; undefined if nothing. */
  readonly watch: Watch | undefined;
}

export interface CompiledStep {
  readonly id: string;
  /** The `until` of its setup. */
  readonly until: Judge | undefined;
  readonly goals: readonly CompiledGoal[];
  readonly questions: readonly Quiz[];
  readonly prediction: CompiledPrediction | undefined;
  /** Hints that come by themselves. */
  readonly advice: readonly { readonly id: string; readonly when: Judge }[];
  /** Those that are asked for. */
  readonly ladder: readonly string[];
  readonly quiz: Quiz | undefined;
  readonly scene: CompiledScene;
}

export interface CompiledPrediction {
  readonly id: string;
  readonly done: Judge;
  readonly afterMs: number;
  readonly options: readonly { readonly id: string; readonly judge: Judge }[];
}

const compiled = new WeakMap<Lesson, CompiledLesson>();

/** Throws when an expression is wrong: `problemsOf` has found that before. */
export function compile(lesson: Lesson): CompiledLesson {
  const kept = compiled.get(lesson);
  if (kept !== undefined) return kept;
  const scope = new LessonScope(Object.keys(lesson.names));
  const names = Object.entries(lesson.names).map(([name, expression]) => {
    const judge = scope.compile(expression);
    scope.name(name, judge);
    return { name, judge };
  });
  const until = lesson.setup.until === undefined ? undefined : scope.compile(lesson.setup.until);
  const steps = lesson.steps.map((step) => compileStep(scope, step));
  const kinds = new Set(scope.kinds);
  for (const { goals } of steps)
    for (const goal of goals) for (const kind of goal.kinds) kinds.add(kind);
  const watch = {
    paths: [...scope.paths].toSorted(),
    hasContainers: kinds.has(containerKind),
    hasHttp: kinds.has(callKind),
    hasSsh: steps.some(({ goals }) => goals.some(({ test }) => test.type === 'history')),
  };
  const isWatched = watch.paths.length > 0 || watch.hasContainers || watch.hasHttp || watch.hasSsh;
  const made = {
    ...{ lesson, names, until, steps, kinds },
    customKinds: [...scope.customKinds],
    watch: isWatched ? watch : undefined,
  };
  compiled.set(lesson, made);
  return made;
}

const compileStep = (scope: LessonScope, step: Step): CompiledStep => ({
  id: step.id,
  until: step.setup?.until === undefined ? undefined : scope.compile(step.setup.until),
  questions: step.questions ?? [],
  goals: step.goals.map((goal) => compileGoal(scope, goal)),
  prediction: step.predict === undefined ? undefined : compilePrediction(scope, step.predict),
  advice: step.hints.flatMap((hint) => compileAdvice(scope, hint)),
  ladder: step.hints.filter(({ when }) => when === undefined).map((hint) => hint.id),
  quiz: step.quiz,
  scene: compileScene(scope, step),
});

const compilePrediction = (scope: LessonScope, predict: Prediction): CompiledPrediction => ({
  id: predict.id,
  done: scope.compile(predict.done),
  afterMs: predict.afterMs,
  options: Object.entries(predict.options).map(([id, expression]) => ({
    id,
    judge: scope.compile(expression),
  })),
});

const compileAdvice = (scope: LessonScope, { id, when }: Hint) =>
  when === undefined ? [] : [{ id, when: scope.compile(when) }];
