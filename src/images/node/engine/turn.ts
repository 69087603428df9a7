/** One run of a program's code, from an event until it waits again. It answers the engine's imports. */
import {
  basePages,
  type EngineCallbacks,
  type EngineInstance,
  HaltError,
  pageBytes,
  type Pointer,
} from './instance.ts';
import { EngineValues } from './values.ts';

/** The addresses of QuickJS's main objects. They are the same in all programs. */
export interface EngineRoots {
  readonly runtime: Pointer;
  readonly context: Pointer;
  /** The one function through which the engine calls src/node-api. */
  readonly receiver: Pointer;
}

/** The outside world of a program. */
export interface TurnHost {
  /** Returns the time in ms since 1970. */
  readClock(): number;
  /** Answers a call. Both texts are JSON. */
  call(request: string): string;
  /** Called before the heap grows to a size. Throws a HaltError to refuse that. */
  growHeap(bytes: number): void;
}

/** The functions that `node-api/engine.ts` finds as globals. */
export const nativeFunctions = [
  'nativeCall',
  'nativeScript',
  'nativeModule',
  'nativeJobs',
  'nativePromiseState',
  'nativePromiseResult',
] as const;

export const evalFlags = { script: 0, module: 1 } as const;

export class Turn implements EngineCallbacks {
  readonly values: EngineValues;
  private readonly instance: EngineInstance;
  private readonly roots: EngineRoots;
  private readonly host: TurnHost;
  /** The stack may be full when a promise is rejected, so the program hears of it later. */
  private readonly rejections: { readonly promise: Pointer; readonly isHandled: boolean }[] = [];

  constructor(instance: EngineInstance, roots: EngineRoots, host: TurnHost) {
    this.instance = instance;
    this.roots = roots;
    this.host = host;
    this.values = new EngineValues(instance, roots.context);
  }

  /** Calls a hook of src/node-api. The result may be an exception. */
  callHook(name: string, ...args: Pointer[]): Pointer {
    return this.values.call(this.roots.receiver, [this.values.newString(name), ...args]);
  }

  dateNow(): number {
    return this.host.readClock();
  }

  growHeap(end: Pointer): void {
    const pages = Math.ceil(end / pageBytes);
    this.host.growHeap((pages - basePages) * pageBytes);
    this.instance.resize(pages);
  }

  callFunction(id: number, args: Pointer): Pointer {
    const { values } = this;
    const { context } = this.roots;
    const api = this.instance.exports;
    const text = (index: number): string =>
      values.textOf(api.QTS_ArgvGetJSValueConstPointer(args, index));
    switch (nativeFunctions[id]) {
      case 'nativeCall':
        return values.newString(this.host.call(text(0)));
      case 'nativeScript':
        return values.evaluate(text(0), text(1), evalFlags.script);
      case 'nativeModule':
        return values.evaluate(text(0), text(1), evalFlags.module);
      case 'nativeJobs':
        return this.runJobs();
      case 'nativePromiseState':
        return api.QTS_NewFloat64(context, api.QTS_PromiseState(context, args));
      case 'nativePromiseResult':
        return api.QTS_PromiseResult(context, args);
      default:
        throw new HaltError('abort');
    }
  }

  resolveModule(base: Pointer, name: Pointer): Pointer {
    return this.callModuleHook('resolveModule', [name, base]);
  }

  loadModule(name: Pointer): Pointer {
    return this.callModuleHook('loadModule', [name]);
  }

  trackRejection(promise: bigint, isHandled: boolean): void {
    this.rejections.push({ promise: this.values.fromBits(promise), isHandled });
  }

  private callModuleHook(hook: string, texts: readonly Pointer[]): Pointer {
    const args = texts.map((text) => this.instance.exports.QTS_NewString(this.roots.context, text));
    return this.values.toCString(this.callHook(hook, ...args));
  }

  private runJobs(): Pointer {
    const api = this.instance.exports;
    const lastContext = api.malloc(4);
    const result = api.QTS_ExecutePendingJob(this.roots.runtime, -1, lastContext);
    api.free(lastContext);
    for (const { promise, isHandled } of this.rejections.splice(0))
      this.values.expectSuccess(this.callHook(isHandled ? 'onHandled' : 'onRejected', promise));
    return result;
  }
}
