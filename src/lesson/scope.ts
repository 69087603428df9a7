/** The expressions of a lesson, compiled: which variables there are, and what each depends on. */
import { CelScope } from '../api/cel/index.ts';
import { rbacKinds } from '../world/permissions.ts';
import { addLessonFunctions, type PermissionCheck } from './functions.ts';
import type { Expression } from './lesson.ts';
import { kindOfVariable, resourceTypes } from './resources.ts';

/** Variables beside the objects of the cluster and the lesson's own names. */
const others = {
  start: 'dyn',
  now: 'int',
  machines: 'map<string, dyn>',
  typed: 'list<string>',
  answer: 'dyn',
} as const;

/** Variables that a lesson's own name may hide: lessons older than these stay valid. */
export const hideableTypes = {
  files: 'map<string, dyn>',
  containers: 'list<dyn>',
  requests: 'list<dyn>',
  custom: 'map<string, dyn>',
} as const;

/** The key under which a `LookUp` returns its `PermissionCheck`; no variable can have this name. */
export const permissionsKey = 'can()';

/** Gives the value of a variable. */
export type LookUp = (variable: string) => unknown;

export interface Judge {
  readonly expression: Expression;
  /** What it comes to: `bool`, `dyn`. */
  readonly type: string;
  /** The variables that it names. */
  readonly variables: readonly string[];
  /** Kinds of things whose changes can change it. */
  readonly kinds: ReadonlySet<string>;
  /** Undefined when it cannot be said: a key is missing, something is null. */
  readonly value: (lookUp: LookUp) => unknown;
  /** What stands at its top, such as `&&` with both sides; undefined for a call, a field, a value. */
  readonly split: () => { readonly operator: string; readonly sides: readonly Judge[] } | undefined;
}

/** What is no kind of the API and changes all the same: machines, what was typed, the time. */
export const machineKind = 'machine';
export const lineKind = 'line';
export const clockKind = 'clock';
export const containerKind = 'container';
/** A request has ended; see `calls.ts`. */
export const callKind = 'call';

/** Returns the paths in `files["PATH"]` and `"PATH" in x.files`. Only these files are watched. */
export const pathsIn = (expression: Expression): string[] =>
  [...expression.matchAll(fileUse)].map(([, indexed, tested]) => indexed ?? tested ?? '');
export const fileUse =
  /\bfiles\[\??["']([^"']+)["']\]|["']([^"']+)["']\s+in\s+(?:[\w.]|\[[^\]]*\])*\bfiles\b/g;

/** Returns the kinds in `custom["Site"]`. */
export const customKindsIn = (expression: Expression): string[] =>
  [...expression.matchAll(customUse)].map(([, kind = '']) => kind);
export const customUse = /\bcustom\[["'](\w+)["']\]/g;

export class LessonScope {
  /** Of all that was compiled. */
  readonly kinds = new Set<string>();
  readonly paths = new Set<string>();
  readonly customKinds = new Set<string>();
  private readonly cel: CelScope;
  /** That of the expression that is being evaluated: functions get no variables. */
  private lookUp: LookUp | undefined;
  private readonly known: readonly string[];
  private readonly names = new Map<string, ReadonlySet<string>>();

  /** @param names the lesson's own, in their order. */
  constructor(names: readonly string[]) {
    const types: Record<string, string> = { ...resourceTypes, ...others, ...hideableTypes };
    for (const name of names) types[name] = 'dyn';
    this.known = Object.keys(types);
    this.cel = new CelScope(
      () => types,
      (environment) =>
        addLessonFunctions(environment, (query) =>
          (this.lookUp?.(permissionsKey) as PermissionCheck)(query),
        ),
    );
  }

  /** Whether a name is taken by something that every lesson has. */
  static isTaken(name: string): boolean {
    return name in resourceTypes || name in others;
  }

  /** A changed object can change what a name stands for, and so all that uses it. */
  name(name: string, judge: Judge): void {
    this.names.set(name, judge.kinds);
  }

  /** Says in cel-go's words what is wrong with an expression. */
  problemOf(expression: Expression): string | undefined {
    return this.cel.compile(expression).problem;
  }

  compile(expression: Expression): Judge {
    const { program, problem } = this.cel.compile(expression);
    if (program === undefined) throw new Error(problem);
    const variables = this.known.filter((name) => program.uses(name));
    const kinds = new Set(variables.flatMap((name) => this.kindsOf(name)));
    if (/\bcan\(/.test(expression)) for (const kind of rbacKinds) kinds.add(kind);
    for (const kind of customKindsIn(expression)) {
      kinds.add(kind);
      this.customKinds.add(kind);
    }
    for (const kind of kinds) this.kinds.add(kind);
    for (const path of pathsIn(expression)) this.paths.add(path);
    return {
      expression,
      type: program.type,
      variables,
      kinds,
      value: (lookUp) => {
        const values = Object.fromEntries(variables.map((name) => [name, lookUp(name)]));
        this.lookUp = lookUp;
        const { value } = program.run(values);
        this.lookUp = undefined;
        return value;
      },
      split: once(() => {
        const operation = program.operation();
        if (operation === undefined) return undefined;
        const { operator, sides } = operation;
        return { operator, sides: sides.map((side) => this.compile(side)) };
      }),
    };
  }

  private kindsOf(variable: string): readonly string[] {
    const named = this.names.get(variable);
    if (named !== undefined) return [...named];
    if (variable === 'machines' || variable === 'files') return [machineKind];
    if (variable === 'containers') return [containerKind, 'Pod'];
    if (variable === 'requests') return [callKind];
    if (variable === 'now') return [clockKind];
    if (variable === 'typed') return [lineKind];
    const kind = kindOfVariable(variable);
    return kind === undefined ? [] : [kind];
  }
}

/** Compiling takes longer than all else that is done with a part. */
function once<Value>(make: () => Value): () => Value {
  let made: { readonly value: Value } | undefined;
  return () => (made ??= { value: make() }).value;
}
