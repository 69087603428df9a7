/** The link to QuickJS and to the simulated machine. `images/node/engine/turn.ts` is the other side. */

/** The functions that the engine calls. Only the two for modules may throw. */
export interface EngineHooks {
  onEvent(name: string, args: unknown[]): void;
  /** Returns the unique name of the ES module that `parent` imports. */
  resolveModule(specifier: string, parent: string): string;
  /** Returns the source of an ES module. */
  loadModule(name: string): string;
  /** Called at the end of `runJobs` for a promise that was rejected without a handler. */
  onRejected(promise: Promise<unknown>): void;
  /** Called at the end of `runJobs` if such a promise has got a handler. */
  onHandled(promise: Promise<unknown>): void;
}

export const hooks = {} as EngineHooks;

/** Removes a global, so that the program cannot see it. */
function takeGlobal(name: string): unknown {
  const value: unknown = Reflect.get(globalThis, name);
  Reflect.deleteProperty(globalThis, name);
  return value;
}

type Evaluate = (source: string, file: string) => unknown;

const { parse, stringify } = JSON;
const nativeCall = takeGlobal('nativeCall') as (request: string) => string;
const nativeJobs = takeGlobal('nativeJobs') as () => unknown;

export const evalScript = takeGlobal('nativeScript') as Evaluate;
/** Returns an ES module's exports, or a promise of them if it waits at its top level. */
export const evalModule = takeGlobal('nativeModule') as Evaluate;
/** Returns 0 for a pending promise, 1 if fulfilled, 2 if rejected, and -1 for another value. */
export const promiseState = takeGlobal('nativePromiseState') as (value: unknown) => number;
export const promiseResult = takeGlobal('nativePromiseResult') as (value: unknown) => unknown;

/** Runs the pending microtasks. Throws if one does, and the others stay pending. */
export function runJobs(): void {
  const result = nativeJobs();
  if (typeof result !== 'number') throw result;
}

interface HostAnswer<Result> {
  readonly value: Result;
  readonly code?: string;
  readonly message?: string;
}

/** Calls a function of `images/node/calls`. The arguments and the result pass as JSON. */
export function callHost<Result = void>(name: string, ...args: unknown[]): Result {
  const request = stringify([name, ...args]);
  const { value, code, message } = parse(nativeCall(request)) as HostAnswer<Result>;
  if (code !== undefined) throw Object.assign(new Error(message), { code });
  return value;
}

/** QuickJS ignores an exception while it resolves a module, so it is thrown when that is loaded. */
let resolveError: unknown;

function receive(hook: keyof EngineHooks, first: never, second: never): unknown {
  if (hook === 'onEvent') {
    const [name, ...args] = parse(first) as [string, ...unknown[]];
    return hooks.onEvent(name, args);
  }
  if (hook === 'loadModule' && first === '') throw resolveError;
  if (hook !== 'resolveModule') return hooks[hook](first);
  try {
    return hooks.resolveModule(first, second);
  } catch (error) {
    resolveError = error;
    return '';
  }
}

Reflect.set(globalThis, 'takeReceiver', () => takeGlobal('takeReceiver') && receive);
