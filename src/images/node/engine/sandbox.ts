/** The JavaScript of one process. It starts as a copy of an engine that has loaded src/node-api. */
import { readNodeAsset } from '#node-assets';
import { Heap, type HeapImage, imageOf } from './heap.ts';
import { EngineInstance, HaltError } from './instance.ts';
import { adjustRuntime, runtimeFields } from './runtime-layout.ts';
import { type EngineRoots, evalFlags, nativeFunctions, Turn, type TurnHost } from './turn.ts';

/** The work of one turn. A step is a loop iteration or a call inside QuickJS, a few nanoseconds. */
export const maxSteps = 120_000_000;

/**
 * The stack at which QuickJS throws a RangeError. Each byte takes up to 4.7 bytes of the browser's own stack, in Safari's
 * interpreter for WebAssembly. A worker there has 512 kB, of which 128 kB are reserved.
 */
export const stackBytes = 64_000;
/** The limit in histories without the correction `shallowStack`. */
export const earlierStackBytes = 170_000;
/** The further stack for code that does not check it. Beyond that, the program is halted. */
const spareStackBytes = 24_000;

let template: { readonly roots: EngineRoots; readonly image: HeapImage } | undefined;

const loadingHost: TurnHost = {
  readClock: () => 0,
  growHeap: () => undefined,
  call(request) {
    throw new Error(`src/node-api must not call the host while it loads: ${request}`);
  },
};

// oxlint-disable-next-line max-params -- only a program's turn has the last one
function beginTurn(
  instance: EngineInstance,
  roots: EngineRoots,
  host: TurnHost,
  limit = stackBytes,
): Turn {
  const { exports, heapStart } = instance;
  exports.stepsLeft.value = maxSteps;
  exports.stackPointer.value = heapStart;
  exports.stackEnd.value = heapStart - limit - spareStackBytes;
  exports.stackLimitAddress.value = roots.runtime + runtimeFields.stackLimit;
  if (roots.runtime !== 0) exports.QTS_RuntimeSetMaxStackSize(roots.runtime, limit);
  exports.stepsLeft.value = maxSteps;
  return (instance.callbacks = new Turn(instance, roots, host));
}

function loadTemplate(): NonNullable<typeof template> {
  const instance = new EngineInstance();
  const api = instance.exports;
  beginTurn(instance, { runtime: 0, context: 0, receiver: 0 }, loadingHost);
  api.initialize();
  const runtime = api.QTS_NewRuntime();
  api.QTS_RuntimeEnableModuleLoader(runtime, 1);
  const context = api.QTS_NewContext(runtime, 0);
  adjustRuntime(instance, runtime);
  const { values } = beginTurn(instance, { runtime, context, receiver: 0 }, loadingHost);
  for (const [id, name] of nativeFunctions.entries()) {
    const native = api.QTS_NewFunction(context, 0, 0, 0, id);
    api.QTS_SetProp(context, api.QTS_GetGlobalObject(context), values.newString(name), native);
  }
  values.expectSuccess(values.evaluate(readNodeAsset('api'), 'node:internal', evalFlags.script));
  const receiver = values.evaluate('takeReceiver()', 'node:internal', evalFlags.script);
  return { roots: { runtime, context, receiver }, image: imageOf(instance) };
}

export class Sandbox {
  /** The most memory that the program has needed so far. */
  heapBytes: number;
  private readonly roots: EngineRoots;
  private readonly heap: Heap;
  private readonly host: TurnHost;
  private running: EngineInstance | undefined;
  private lastSteps = 0;
  private lastUsedBytes: number;

  constructor(host: TurnHost) {
    template ??= loadTemplate();
    this.roots = template.roots;
    this.heap = new Heap(template.image);
    this.heapBytes = this.lastUsedBytes = template.image.heap.length;
    this.host = {
      ...host,
      growHeap: (bytes) => {
        this.heapBytes = bytes;
        host.growHeap(bytes);
      },
    };
  }

  /** The steps of the running turn so far, or those of the last one. */
  get steps(): number {
    return this.running ? maxSteps - this.running.exports.stepsLeft.value : this.lastSteps;
  }

  /** The part of the heap that holds data. */
  get usedBytes(): number {
    return (
      this.running?.view.getUint32(this.roots.runtime + runtimeFields.usedBytes, true) ??
      this.lastUsedBytes
    );
  }

  /** Counts work that the host does for the running turn. */
  spend(steps: number): void {
    if (this.running && (this.running.exports.stepsLeft.value -= Math.min(steps, maxSteps)) < 0)
      throw new HaltError('steps');
  }

  /** Handles an event, given as JSON. After a halt, the sandbox can only be released. */
  run(event: string, stackLimit: number): HaltError | undefined {
    const instance = (this.running = this.heap.load());
    const turn = beginTurn(instance, this.roots, this.host, stackLimit);
    try {
      turn.values.expectSuccess(turn.callHook('onEvent', turn.values.newString(event)));
      return undefined;
    } catch (problem) {
      if (problem instanceof HaltError) return problem;
      if (problem instanceof Error && problem.name === 'RuntimeError')
        return new HaltError(instance.trapReason);
      throw problem;
    } finally {
      this.lastSteps = this.steps;
      this.lastUsedBytes = this.usedBytes;
      this.running = instance.callbacks = undefined;
    }
  }

  release(): void {
    this.heap.release();
  }
}
