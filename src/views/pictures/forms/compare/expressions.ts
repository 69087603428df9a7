/** Evaluates a comparison's expressions with variables of their own, so that the lesson's progress is not touched. */
import type { FunctionContext } from '../../../../lesson/goals/functions/lesson-function.ts';
import { containerKind, machineKind } from '../../../../lesson/goals/pseudo-kinds.ts';
import {
  type CompiledExpression,
  functionContextKey,
  LessonScope,
  type LookUp,
} from '../../../../lesson/goals/scope.ts';
import { Variables } from '../../../../lesson/goals/variables.ts';
import { clusterNamesOf } from '../../../../world/definition.ts';
import type { Comparison } from '../../form.ts';
import type { MachineSnapshot } from './snapshot-reader.ts';

export interface Evaluator {
  readonly lookUp: LookUp;
  readonly snapshots: ReadonlyMap<string, MachineSnapshot>;
  /** Returns undefined on an error, such as a missing key. */
  valueOf(expression: string): unknown;
  /** Returns the value when the step began. It is known only for an expression about objects. */
  startValueOf(expression: string): unknown;
}

interface Compiled {
  readonly key: string;
  readonly scope: LessonScope;
  readonly expressions: ReadonlyMap<string, CompiledExpression>;
}

/** The variables that only a running step has. */
const stepVariables = ['start', 'now', 'requests', 'pages', 'writes', 'visitors', 'builds'];

/** A picture is drawn many times, with the same expressions. */
let latest: Compiled | undefined;

function compile({ rows, names, stepLookUp }: Comparison): Compiled {
  const own = rows.flat().flatMap(({ cel }) => cel ?? []);
  const texts = stepLookUp ? own : [...Object.values(names), ...own];
  const key = JSON.stringify([Object.keys(names), texts]);
  if (latest?.key === key) return latest;
  const scope = new LessonScope(Object.keys(names));
  const valid = texts.filter((text) => scope.problemOf(text) === undefined);
  latest = { key, scope, expressions: new Map(valid.map((text) => [text, scope.compile(text)])) };
  return latest;
}

async function snapshotsOf(
  { rows, whole }: Comparison,
  { kinds, paths, readsApiServer, readsAppArmor, readsOverlay }: LessonScope,
): Promise<MachineSnapshot[]> {
  const values = rows.flat();
  const isNeeded = kinds.has(machineKind) || kinds.has(containerKind);
  if (!isNeeded && !values.some(({ file, env }) => file ?? env)) return [];
  const details = await Promise.all(
    whole.observer.descriptions.map(({ name }) =>
      whole.queryMachine(name, {
        type: 'snapshot',
        paths: [...paths, ...values.flatMap(({ file }) => file ?? [])],
        hasApiServer: readsApiServer,
        hasAppArmor: readsAppArmor,
        hasOverlay: readsOverlay,
      }),
    ),
  );
  return details.flatMap((each) => each?.snapshot ?? []);
}

export async function evaluatorOf(comparison: Comparison): Promise<Evaluator> {
  const { whole, names, stepLookUp } = comparison;
  const { scope, expressions } = compile(comparison);
  const snapshots = await snapshotsOf(comparison, scope);
  const variables = new Variables(whole.observer.cluster, {
    clusters: clusterNamesOf(whole.definition),
    customKinds: [...scope.customKinds],
    names: Object.entries(stepLookUp ? {} : names).flatMap(([name, text]) => {
      const expr = expressions.get(text);
      return expr ? { name, expr } : [];
    }),
  });
  for (const snapshot of snapshots) variables.updateMachine(snapshot);
  for (const kind of [machineKind, containerKind]) variables.change(kind);
  const { start } = (stepLookUp ?? variables.lookUp)(functionContextKey) as FunctionContext;
  const functions = { ...(variables.lookUp(functionContextKey) as FunctionContext), start };
  const lookUp: LookUp = (name) => {
    if (name === functionContextKey) return functions;
    const isOfStep = stepVariables.includes(name) || Object.hasOwn(names, name);
    return isOfStep && stepLookUp ? stepLookUp(name) : variables.lookUp(name);
  };
  const atStart = stepLookUp?.('start') as Readonly<Record<string, unknown>> | undefined;
  return {
    lookUp,
    snapshots: new Map(snapshots.map((snapshot) => [snapshot.name, snapshot])),
    valueOf: (text) => expressions.get(text)?.value(lookUp),
    startValueOf(text) {
      const expr = expressions.get(text);
      // The kinds of everything but objects are in lower case.
      if (!atStart || !expr || [...expr.kinds].some((kind) => /^[a-z]/.test(kind)))
        return undefined;
      return expr.value((name) =>
        name === functionContextKey ? { ...functions, cluster: start } : atStart[name],
      );
    },
  };
}
