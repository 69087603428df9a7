/** Passes texts and calls to a QuickJS context. A value is the address of a `JSValue`. */
import { type EngineExports, type EngineInstance, HaltError, type Pointer } from './instance.ts';

declare const TextEncoder: new () => { encode(text: string): Uint8Array };
declare const TextDecoder: new () => { decode(bytes: Uint8Array): string };

let encoder: InstanceType<typeof TextEncoder> | undefined;
let decoder: InstanceType<typeof TextDecoder> | undefined;

export class EngineValues {
  private readonly instance: EngineInstance;
  private readonly api: EngineExports;
  private readonly context: Pointer;

  constructor(instance: EngineInstance, context: Pointer) {
    this.instance = instance;
    this.api = instance.exports;
    this.context = context;
  }

  /** Returns a new C string, which the caller frees. */
  allocate(text: string | Uint8Array): Pointer {
    const bytes = typeof text === 'string' ? (encoder ??= new TextEncoder()).encode(text) : text;
    const address = this.api.malloc(bytes.length + 1);
    this.instance.bytes.set(bytes, address);
    this.instance.bytes[address + bytes.length] = 0;
    return address;
  }

  newString(text: string): Pointer {
    const address = this.allocate(text);
    const value = this.api.QTS_NewString(this.context, address);
    this.api.free(address);
    return value;
  }

  textOf(value: Pointer): string {
    const address = this.api.QTS_GetString(this.context, value);
    const { bytes } = this.instance;
    decoder ??= new TextDecoder();
    const text = decoder.decode(bytes.subarray(address, bytes.indexOf(0, address)));
    this.api.QTS_FreeCString(this.context, address);
    return text;
  }

  /** Returns a new reference to a value that QuickJS has passed as its 64 bits. */
  fromBits(bits: bigint): Pointer {
    const address = this.api.malloc(8);
    this.instance.view.setBigInt64(address, bits, true);
    const value = this.api.QTS_DupValuePointer(this.context, address);
    this.api.free(address);
    return value;
  }

  free(value: Pointer): void {
    this.api.QTS_FreeValuePointer(this.context, value);
  }

  /** Runs code. The result may be an exception. */
  evaluate(code: string | Uint8Array, file: string, flags: number): Pointer {
    const [source, name] = [this.allocate(code), this.allocate(file)];
    const length = this.instance.bytes.indexOf(0, source) - source;
    const result = this.api.QTS_Eval(this.context, source, length, name, 0, flags);
    this.api.free(source);
    this.api.free(name);
    return result;
  }

  /** Calls a function, and frees the arguments. The result may be an exception. */
  call(callee: Pointer, args: readonly Pointer[]): Pointer {
    const { api, context } = this;
    const list = api.malloc(4 * args.length);
    for (const [index, value] of args.entries())
      this.instance.view.setUint32(list + 4 * index, value, true);
    const result = api.QTS_Call(context, callee, api.QTS_GetUndefined(), args.length, list);
    api.free(list);
    for (const value of args) this.free(value);
    return result;
  }

  /** Frees a result, and halts the program if it is an exception. */
  expectSuccess(result: Pointer): void {
    const exception = this.api.QTS_ResolveException(this.context, result);
    if (exception === 0) return this.free(result);
    throw Object.assign(new HaltError('abort'), { message: this.textOf(exception) });
  }

  /** Turns a result into a new C string. For an exception, returns null and leaves it pending. */
  toCString(result: Pointer): Pointer {
    const exception = this.api.QTS_ResolveException(this.context, result);
    const address = exception === 0 ? this.allocate(this.textOf(result)) : 0;
    this.free(result);
    if (exception !== 0) {
      this.free(this.api.QTS_Throw(this.context, exception));
      this.free(exception);
    }
    return address;
  }
}
