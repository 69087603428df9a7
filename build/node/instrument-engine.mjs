/**
 * Adds counters to the WebAssembly of QuickJS. Its own limits are not enough for a deterministic
 * world: its interrupts miss the work inside built-in functions, and its stack check misses the frames
 * that only the browser's stack holds. A counter that runs out traps.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { integer, kinds, name, op, Reader, types, vector, WasmModule } from './wasm-format.mjs';

const enginePackage = '@jitl/quickjs-ng-wasmfile-release-sync';

/** The SHA-256 of the files for which the names and numbers here and in `images/node/engine` hold. */
const knownDigests = {
  binary: 'b56fe5094b8751c47b8c32fb5ed4d75afe2dbb43412d3d983ac5d1156af456da',
  loader: '9e1505eff7e01c43a0b485d1fde526a011426d90134064c6d8f80a068181fcce',
};

function refuse(problem) {
  throw new Error(
    `Cannot patch QuickJS: ${problem}. See "Update QuickJS" in src/images/node/README.md.`,
  );
}

/** The minified names of all imports in the pinned build. Those that are never needed abort. */
const importNames = {
  a: 'memory',
  f: 'environmentSize',
  g: 'resolveModule',
  h: 'loadModule',
  // This was the interrupt handler, which has the right type.
  i: 'trackRejection',
  k: 'growHeap',
  m: 'localTime',
  n: 'timeZone',
  p: 'dateNow',
  q: 'clockTime',
  t: 'callFunction',
  b: 'abort', // reports a failed assertion
  c: 'abort', // writes to stdout or stderr
  d: 'abort', // only returns error 52
  e: 'abort', // copies the environment variables
  j: 'abort', // sets a timer
  l: 'abort', // lets the runtime exit
  o: 'abort', // only returns error 70
  r: 'abort', // aborts
  s: 'abort', // exits
  u: 'abort', // frees a reference to a host object
};

/** The globals that `images/node/engine/instance.ts` describes. QuickJS has only the first. */
// oxfmt-ignore
const globals = [
  'stackPointer', 'stackEnd', 'stackLimitAddress', 'stepsLeft', 'length', 'pages', 'rejectionTracker',
  'rejectedPromise', 'allocationSize',
];

/** The bytes of QuickJS's stack that stand for one frame on the browser's. */
const frameBytes = 96;
/** The extra stack for a stack trace, so that a stack overflow has one too. */
const traceBytes = 16_384;
/** A string that only the function for stack traces uses. */
const traceText = '    at %s';

const get = (global) => [op.globalGet, globals.indexOf(global)];
const set = (global) => [op.globalSet, globals.indexOf(global)];
const constant = (value) => [op.const, integer(value)];
const trapIfLess = (a, b) => [a, b, op.lessThan, op.if, types.none, op.unreachable, op.end];

const spend = (steps) => [
  [get('stepsLeft'), steps, op.subtract, set('stepsLeft')],
  trapIfLess(get('stepsLeft'), constant(0)),
];
/** A copy or a fill costs one step for 16 bytes. Its length is on top of the operand stack. */
const spendLength = [
  set('length'),
  spend([get('length'), constant(4), op.shiftRight]),
  get('length'),
];

const moveStack = (bytes) => [get('stackPointer'), constant(bytes), op.add, set('stackPointer')];
const moveStackLimit = (bytes) => [
  [get('stackLimitAddress'), get('stackLimitAddress'), op.load, 2, 0],
  [constant(bytes), op.add, op.store, 2, 0],
];

const hasConstant = (instructions, wanted) =>
  instructions.some(({ code, value }) => code === op.const && value === wanted);

/** Returns the code for a function's entry, and that for each of its exits. */
function frameCode(instructions, traceFormat) {
  if (!instructions.some(({ code }) => code === op.call || code === op.callIndirect))
    return [[], []];
  const checkStack = trapIfLess(get('stackPointer'), get('stackEnd'));
  const enter = [moveStack(-frameBytes), checkStack, spend(constant(1))];
  const leave = [moveStack(frameBytes)];
  if (hasConstant(instructions, traceFormat)) {
    enter.push(moveStackLimit(-traceBytes));
    leave.push(moveStackLimit(traceBytes));
  }
  return [enter, leave];
}

function readFunction(reader) {
  const locals = vector(reader.vector(() => [integer(reader.integer()), reader.byte()]));
  const instructions = [];
  while (!reader.isDone) instructions.push(reader.instruction());
  return { locals, instructions };
}

function instrumentFunction({ locals, instructions }, resultType, traceFormat) {
  const [enter, leave] = frameCode(instructions, traceFormat);
  const body = instructions.map(({ code, bytes }) => {
    if (code === op.loop) return [bytes, spend(constant(1))];
    if (code === op.return) return [leave, bytes];
    if (code === op.memoryCopy || code === op.memoryFill) return [spendLength, bytes];
    // Programs take turns in one memory, so each has a size of its own.
    return code === op.memorySize ? get('pages') : bytes;
  });
  // The body's last instruction closes the added block.
  return vector([locals, enter, op.block, resultType, body, leave, op.end].flat(Infinity));
}

/** Returns the address of a C string. */
function addressOf(module, text) {
  const addresses = module.read('data', (reader) => {
    const [, start] = [reader.byte(), reader.instruction(), reader.byte()];
    const index = reader.name().indexOf(`${text}\0`);
    return index < 0 ? [] : start.value + index;
  });
  return (
    addresses.flat()[0] ?? refuse(`the binary lacks the string "${text}". Update \`traceText\``)
  );
}

function addCounters(module) {
  const signatures = module.read('type', (reader) => {
    const [, , [result = types.none]] = [reader.byte(), reader.sized(), reader.sized()];
    return result;
  });
  const results = module.read('function', (reader) => signatures[reader.integer()]);
  const traceFormat = addressOf(module, traceText);
  let users = 0;
  module.map('code', (reader, index) => {
    const body = readFunction(new Reader(reader.sized()));
    if (hasConstant(body.instructions, traceFormat)) users += 1;
    return instrumentFunction(body, results[index], traceFormat);
  });
  if (users !== 1)
    refuse(`${users} functions use the string "${traceText}", not 1. Update \`traceText\``);
}

/** Names the imports, and lets the memory start small. Returns the names of the functions. */
function renameImports(module) {
  const functions = [];
  const missing = new Set(Object.keys(importNames));
  module.map('import', (reader) => {
    const [, short, kind] = [reader.name(), reader.name(), reader.byte()];
    if (!missing.delete(short))
      refuse(`the import "${short}" is unknown. Add it to \`importNames\``);
    if (kind !== (importNames[short] === 'memory' ? kinds.memory : kinds.function))
      refuse(`the import "${short}" has the unexpected kind ${kind}. Update \`importNames\``);
    const head = [name('host'), name(importNames[short]), kind];
    if (kind === kinds.memory) {
      const [flags, , maximum] = [reader.byte(), reader.integer(), reader.integer()];
      return [head, flags, 1, integer(maximum)];
    }
    functions.push(importNames[short]);
    return [head, integer(reader.integer())];
  });
  if (missing.size > 0)
    refuse(`the binary lacks the imports ${[...missing].join(', ')}. Update \`importNames\``);
  return functions;
}

/** Gives the exports the names that Emscripten's loader has for them. */
function renameExports(module, loader) {
  const findAll = (pattern) => {
    const matches = [...loader.matchAll(pattern)];
    if (matches.length === 0)
      refuse(`the loader has no match for ${pattern}. Update \`renameExports\``);
    return matches;
  };
  const names = new Map(findAll(/\._(\w+)=\s*b\.([\w$]+)/g).map(([, a, b]) => [b, a]));
  names.set(findAll(/\.(\w+)\(\);[^;]*;\w+\.onRuntimeInitialized/g)[0][1], 'initialize');
  const missing = new Map(names);
  module.map('export', (reader) => {
    const short = reader.name();
    missing.delete(short);
    return [name(names.get(short) ?? short), reader.byte(), integer(reader.integer())];
  });
  if (missing.size > 0)
    refuse(
      `the binary lacks the exports ${[...missing.values()].join(', ')}. Use the loader of the same build`,
    );
}

/** Returns a `JSHostPromiseRejectionTracker` that calls the host. */
const rejectionTracker = (imports) => ({
  parameters: [types.i32, types.i64, types.i64, types.i32, types.i32],
  results: [],
  code: [
    [op.localGet, 1, set('rejectedPromise')],
    [op.localGet, 3, op.call, imports.indexOf('trackRejection'), op.drop],
  ],
});

/**
 * A `malloc_usable_size`. The build's own returns 0, so large garbage would not start a collection.
 * The four bytes before an allocation hold its size including those, and two flags.
 */
const allocationSize = {
  parameters: [types.i32],
  results: [types.i32],
  code: [
    [op.localGet, 0, op.isZero, op.if, types.none, constant(0), op.return, op.end],
    [op.localGet, 0, constant(4), op.subtract, op.load, 2, 0],
    [constant(~3), op.and, constant(4), op.subtract],
  ],
};

/** Adds a function, and returns a C pointer to it. */
function addFunction(module, imports, { parameters, results, code }) {
  const signature = module.append('type', 0x60, vector(parameters), vector(results));
  const index = imports.length + module.append('function', integer(signature));
  module.append('code', vector([vector([]), code, op.end].flat(Infinity)));
  const [[, , slots]] = module.read('table', (one) => [one.byte(), one.byte(), one.integer()]);
  module.map('table', () => [types.function, 0, integer(slots + 1)]);
  module.append('element', 0, constant(slots), op.end, vector([integer(index)]));
  return slots;
}

function addGlobals(module, values) {
  const count = module.readerOf('global').integer();
  if (count !== 1) refuse(`the binary has ${count} globals, not 1. Update \`addGlobals\``);
  for (const [index, global] of globals.entries()) {
    const [type, push] =
      global === 'rejectedPromise' ? [types.i64, op.const64] : [types.i32, op.const];
    if (index > 0) module.append('global', type, 1, push, integer(values[global] ?? 0), op.end);
    module.append('export', name(global), kinds.global, index);
  }
}

/** Reads the installed WebAssembly, and Emscripten's loader for it. */
export function readEngineFiles() {
  const path = createRequire(import.meta.url).resolve(`${enginePackage}/wasm`);
  return {
    binary: readFileSync(path),
    loader: readFileSync(path.replace(/wasm$/, 'browser.mjs'), 'utf8'),
  };
}

function checkDigests(files, digests) {
  for (const [file, content] of Object.entries(files)) {
    const digest = createHash('sha256').update(content).digest('hex');
    if (digest !== digests[file])
      refuse(
        `the ${file} of ${enginePackage} has the SHA-256 ${digest}, not ${digests[file]}. ` +
          'Run `npm ci`, unless you are updating that package',
      );
  }
}

/** Returns the changed binary. Throws if the files are not those that the patch was written for. */
export function instrumentEngine(files = readEngineFiles(), digests = knownDigests) {
  checkDigests(files, digests);
  const module = new WasmModule(files.binary);
  renameExports(module, files.loader);
  const imports = renameImports(module);
  addCounters(module);
  addGlobals(module, {
    rejectionTracker: addFunction(module, imports, rejectionTracker(imports)),
    allocationSize: addFunction(module, imports, allocationSize),
    // The module's start function takes steps too.
    stepsLeft: 1_000,
  });
  return module.toBinary();
}
