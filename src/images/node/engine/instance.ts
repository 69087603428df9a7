/**
 * An instance of QuickJS in WebAssembly. Its imports are all that a program can reach. Emscripten's
 * loader is not used: it cannot start synchronously, and it reads the real clock and time zone.
 */
import { readNodeAsset } from '#node-assets';
import { nodeUnavailable } from '../../../lib/node-unavailable.ts';

/** An address in the instance's memory. */
export type Pointer = number;

type FunctionName =
  | 'initialize'
  | 'malloc'
  | 'free'
  | `QTS_${
      | 'ArgvGetJSValueConstPointer'
      | 'Call'
      | 'DupValuePointer'
      | 'Eval'
      | 'ExecutePendingJob'
      | 'FreeCString'
      | 'FreeValuePointer'
      | 'GetGlobalObject'
      | 'GetString'
      | 'GetUndefined'
      | 'NewContext'
      | 'NewFloat64'
      | 'NewFunction'
      | 'NewRuntime'
      | 'NewString'
      | 'PromiseResult'
      | 'PromiseState'
      | 'ResolveException'
      | 'RuntimeEnableModuleLoader'
      | 'RuntimeSetMaxStackSize'
      | 'SetProp'
      | 'Throw'}`;

type EngineGlobal<Value = number> = { value: Value };

/** `build/node/instrument-engine.mjs` adds the globals. */
export interface EngineExports extends Record<FunctionName, (...args: number[]) => number> {
  /** The engine traps when this falls below zero. */
  readonly stepsLeft: EngineGlobal;
  /** The size of the memory as the current program sees it. */
  readonly pages: EngineGlobal;
  readonly stackPointer: EngineGlobal;
  /** The engine traps when its stack pointer falls below this. */
  readonly stackEnd: EngineGlobal;
  /** The address of QuickJS's own limit, at which it throws. */
  readonly stackLimitAddress: EngineGlobal;
  /** A pointer to a function that sets `rejectedPromise` and calls `trackRejection`. */
  readonly rejectionTracker: EngineGlobal;
  readonly rejectedPromise: EngineGlobal<bigint>;
  /** A pointer to a `malloc_usable_size`. */
  readonly allocationSize: EngineGlobal;
}

interface Memory {
  readonly buffer: ArrayBuffer;
  grow(pages: number): number;
}

// The simulation is compiled without the types of browsers and of Node.
declare const WebAssembly: {
  Module: new (bytes: Uint8Array) => object;
  Memory: new (size: { initial: number; maximum: number }) => Memory;
  Instance: new (module: object, imports: object) => { exports: EngineExports };
};

export const pageBytes = 65_536;
/** QuickJS's static data ends below this address. Its stack follows, and then its heap. */
export const staticBytes = 2 * pageBytes;
/** The pages up to the start of the heap. */
export const basePages = 82;
/** The most memory that one program can have. */
export const maxHeapBytes = 256 * 2 ** 20;
const maxPages = basePages + maxHeapBytes / pageBytes;

/** The reason why a program's code cannot go on. */
export type HaltReason = 'steps' | 'stack' | 'memory' | 'abort' | 'exit';

/** Leaves the engine in the middle of its work. No `catch` in the program sees it. */
export class HaltError extends Error {
  readonly reason: HaltReason;

  constructor(reason: HaltReason) {
    super(reason);
    this.reason = reason;
  }
}

/** The imports that depend on the running program. */
export interface EngineCallbacks {
  dateNow(): number;
  growHeap(end: Pointer): void;
  callFunction(id: number, args: Pointer): Pointer;
  resolveModule(base: Pointer, name: Pointer): Pointer;
  loadModule(name: Pointer): Pointer;
  trackRejection(promise: bigint, isHandled: boolean): void;
}

let compiled: object | undefined;

/** Runs a step that the real computer may refuse. That stops the world, and never just a program. */
function requireEngine<Result>(step: () => Result): Result {
  try {
    return step();
  } catch (problem) {
    throw nodeUnavailable('engine', String(problem));
  }
}

function compileEngine(): object {
  const bytes = readNodeAsset('engine');
  return requireEngine(() => new WebAssembly.Module(bytes));
}

export class EngineInstance {
  readonly exports: EngineExports;
  /** The start of the heap, which is also the top of the stack. */
  readonly heapStart: Pointer;
  bytes: Uint8Array;
  view: DataView;
  /** Set only while a program runs, so that an idle instance keeps no world alive. */
  callbacks: EngineCallbacks | undefined;
  private readonly memory = requireEngine(
    () => new WebAssembly.Memory({ initial: basePages, maximum: maxPages }),
  );

  constructor() {
    const engine = (compiled ??= compileEngine());
    this.exports = requireEngine(
      () => new WebAssembly.Instance(engine, { host: this.imports() }),
    ).exports;
    this.exports.pages.value = basePages;
    this.heapStart = this.exports.stackPointer.value;
    this.bytes = new Uint8Array(this.memory.buffer);
    this.view = new DataView(this.memory.buffer);
  }

  /** The end of the memory that the current program has. */
  get heapEnd(): Pointer {
    return this.exports.pages.value * pageBytes;
  }

  /** The cause of the last trap. */
  get trapReason(): HaltReason {
    const { stepsLeft, stackPointer, stackEnd } = this.exports;
    if (stepsLeft.value < 0) return 'steps';
    return stackPointer.value < stackEnd.value ? 'stack' : 'abort';
  }

  /** Sets the size of the current program's memory. The part that it gives up is cleared. */
  resize(pages: number): void {
    const present = this.bytes.length / pageBytes;
    if (pages > present) {
      requireEngine(() =>
        this.memory.grow(Math.min(maxPages, Math.max(pages, 2 * present)) - present),
      );
      this.bytes = new Uint8Array(this.memory.buffer);
      this.view = new DataView(this.memory.buffer);
    }
    this.bytes.fill(0, pages * pageBytes, this.heapEnd);
    this.exports.pages.value = pages;
  }

  private imports(): object {
    type Five = [number, number, number, number, number];
    return {
      memory: this.memory,
      abort: () => {
        throw new HaltError('abort');
      },
      // This error leaves the C library without environment variables.
      environmentSize: () => 1,
      dateNow: () => this.callbacks?.dateNow(),
      // The time zone is UTC: QuickJS reads only the offset in `struct tm`.
      localTime: (_: bigint, result: Pointer) => void this.bytes.fill(0, result, result + 40),
      timeZone: () => undefined,
      // Only QuickJS's own `performance` reads this clock, and src/node-api replaces that.
      clockTime: (...[, , result]: Five) => void this.bytes.fill(0, result, result + 8),
      growHeap: (end: Pointer) => {
        this.callbacks?.growHeap(end >>> 0);
        return 1;
      },
      callFunction: (...[, , , args, id]: Five) => this.callbacks?.callFunction(id, args),
      resolveModule: (...[, , base, name]: Five) => this.callbacks?.resolveModule(base, name),
      loadModule: (...[, , name]: Five) => this.callbacks?.loadModule(name),
      trackRejection: (isHandled: number) =>
        this.callbacks?.trackRejection(this.exports.rejectedPromise.value, isHandled !== 0),
    };
  }
}
