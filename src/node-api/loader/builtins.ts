/** The table of built-in modules. */
import { missingFunctions, nodeError, notSimulated } from '../errors.ts';

/** Modules that programs often load without using them. Only a call of these functions fails. */
const unusableModules: Readonly<Record<string, string>> = {
  async_hooks: 'AsyncLocalStorage createHook executionAsyncId',
  child_process: 'exec execFile execFileSync execSync fork spawn spawnSync',
  diagnostics_channel: 'channel hasSubscribers subscribe unsubscribe',
  zlib: `createBrotliCompress createBrotliDecompress createDeflate createGunzip createGzip createInflate createUnzip
    brotliCompress brotliCompressSync brotliDecompress brotliDecompressSync deflate deflateSync deflateRaw deflateRawSync
    gunzip gunzipSync gzip gzipSync inflate inflateSync inflateRaw inflateRawSync unzip unzipSync`,
};

const missingModules = new Set(
  `cluster constants dgram domain http2 inspector inspector/promises path/win32 punycode repl
  stream/web sys tls trace_events v8 vm wasi worker_threads node:sea node:sqlite node:test node:test/reporters`.split(
    /\s+/,
  ),
);

const modules = new Map<string, unknown>();
export const builtinModules: string[] = [];

export function registerBuiltins(simulated: object): void {
  for (const [name, functions] of Object.entries(unusableModules))
    modules.set(name, missingFunctions(`${name}.`, functions));
  for (const [name, exports] of Object.entries(simulated)) modules.set(name, exports);
  builtinModules.push(...[...modules.keys()].sort());
}

const plainName = (name: string): string => (name.startsWith('node:') ? name.slice(5) : name);

export const isBuiltin = (name: string): boolean =>
  modules.has(plainName(name)) || missingModules.has(plainName(name)) || missingModules.has(name);

export function loadBuiltin(name: string): unknown {
  const exports = modules.get(plainName(name));
  if (exports !== undefined) return exports;
  if (isBuiltin(name)) throw notSimulated(`node:${plainName(name)}`);
  throw nodeError('ERR_UNKNOWN_BUILTIN_MODULE', `No such built-in module: ${name}`);
}
