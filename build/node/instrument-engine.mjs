/**
 * Adds counters to the WebAssembly of QuickJS. Its own limits are not enough for a deterministic
 * world: its interrupts miss the work inside built-in functions, and its stack check misses the frames
 * that only the browser's stack holds. The changes are made in the text format.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import loadWabt from 'wabt';

/** The minified names of the imports in the pinned build. */
const importNames = {
  a: 'memory',
  g: 'resolveModule',
  h: 'loadModule',
  k: 'growHeap',
  m: 'localTime',
  n: 'timeZone',
  p: 'dateNow',
  q: 'clockTime',
  t: 'callFunction',
};

/** The bytes of QuickJS's stack that stand for one frame on the browser's. */
const frameBytes = 96;
/** The extra stack for a stack trace, so that a stack overflow has one too. */
const traceBytes = 16_384;

const addedImports = `
  (import "host" "stepsUsedUp" (func $stepsUsedUp))
  (import "host" "stackUsedUp" (func $stackUsedUp))
  (import "host" "trackRejection" (func $trackRejection (param i32 i64 i64 i32 i32)))`;

const spend = (steps) => `
  (global.set $stepsLeft (i32.sub (global.get $stepsLeft) ${steps}))
  (if (i32.lt_s (global.get $stepsLeft) (i32.const 0)) (then (call $stepsUsedUp) unreachable))`;

/** A copy or a fill costs one step for 16 bytes. Its length is on top of the operand stack. */
const spendLength = `global.set $length
  ${spend('(i32.shr_u (global.get $length) (i32.const 4))')} global.get $length`;

const moveStack = (bytes) => `(global.set $g0 (i32.add (global.get $g0) (i32.const ${bytes})))`;
const checkStack =
  '(if (i32.lt_s (global.get $g0) (global.get $stackEnd)) (then (call $stackUsedUp) unreachable))';
const moveLimit = (bytes) => `(i32.store (global.get $stackLimitAddress)
  (i32.add (i32.load (global.get $stackLimitAddress)) (i32.const ${bytes})))`;

/** Replaces a pattern, which another build of QuickJS may lack. */
function replace(text, pattern, replacement) {
  const changed = text.replace(pattern, replacement);
  if (changed === text) throw new Error(`QuickJS has changed: ${pattern} was not found`);
  return changed;
}

/** Returns the address of a C string in the data segments. */
function addressOf(text, string) {
  for (const [, start, data] of text.matchAll(/\(data \S+ \(i32\.const (\d+)\) "(.*)"\)/g)) {
    const index = data.indexOf(`${string}\\00`);
    if (index >= 0) return Number(start) + data.slice(0, index).replace(/\\../g, '.').length;
  }
  throw new Error(`QuickJS has changed: "${string}" was not found`);
}

/** Returns a function's head, and its body between code for its entry and for each exit. */
function wrap(head, body, [enter, leave]) {
  const result = /\(result \w+\)/.exec(head)?.[0] ?? '';
  return `${enter}\nblock ${result}\n${body.replace(/^ +return$/gm, () => `${leave}\n return`)}\nend ${leave}`;
}

function countFrames(text) {
  const traceFormat = `i32.const ${addressOf(text, '    at %s')}\n`;
  const functions = /^( {2}\(func .*\n(?: {4}\(local .*\n)?)((?: {4}.*\n)* {4}.*)\)$/gm;
  return replace(text, functions, (whole, head, original) => {
    if (!/\bcall(_indirect)? /.test(original)) return whole;
    const enter = `${moveStack(-frameBytes)} ${checkStack} ${spend('(i32.const 1)')}`;
    const body = wrap(head, original, [enter, moveStack(frameBytes)]);
    if (!original.includes(traceFormat)) return `${head}${body})`;
    return `${head}${wrap(head, body, [moveLimit(-traceBytes), moveLimit(traceBytes)])})`;
  });
}

function countSteps(text) {
  const withLoops = replace(text, /^ +loop .*/gm, (loop) => loop + spend('(i32.const 1)'));
  return replace(withLoops, /memory\.(copy|fill)/g, (copy) => `${spendLength} ${copy}`);
}

/** Gives the imports and exports their real names. Emscripten's loader has those of the exports. */
function restoreNames(text, loader) {
  const names = new Map([...loader.matchAll(/\._(\w+)=\s*b\.([\w$]+)/g)].map(([, a, b]) => [b, a]));
  names.set(/\.(\w+)\(\);[^;]*;\w+\.onRuntimeInitialized/.exec(loader)[1], 'initialize');
  return text
    .replace(/\(export "(.+?)"/g, (_, name) => `(export "${names.get(name) ?? name}"`)
    .replace(/\(import "a" "(\w)"/g, (_, name) => `(import "host" "${importNames[name] ?? 'abort'}"`);
}

/** Adds the imports and globals that `images/node/engine/instance.ts` declares. */
function addDeclarations(text) {
  const slots = Number(/\(table \S+ (\d+)/.exec(text)[1]);
  const globals = ['stepsLeft', 'length', 'pages', 'stackEnd', 'stackLimitAddress']
    .map((name) => `(global $${name} (export "${name}") (mut i32) (i32.const 0))`)
    .join('\n');
  return replace(
    replace(text, /(\(memory \S+) 256/, '$1 1'),
    /\(table (\S+) .*/,
    (_, table) => `${addedImports}
      (table ${table} ${slots + 1} funcref)
      (elem (i32.const ${slots}) func $trackRejection)
      (global (export "rejectionTracker") i32 (i32.const ${slots}))
      (export "stackPointer" (global $g0))
      ${globals}`,
  );
}

/** Returns the changed binary. */
export async function instrumentEngine() {
  const path = createRequire(import.meta.url).resolve('@jitl/quickjs-ng-wasmfile-release-sync/wasm');
  const wabt = await loadWabt();
  const original = wabt.readWasm(readFileSync(path), {});
  original.generateNames();
  original.applyNames();
  const loader = readFileSync(path.replace(/wasm$/, 'browser.mjs'), 'utf8');
  const counted = countSteps(countFrames(restoreNames(original.toText({}), loader)));
  // Programs take turns in one memory, so each has a size of its own.
  const text = addDeclarations(replace(counted, /memory\.size/g, 'global.get $$pages'));
  return wabt.parseWat('quickjs.wat', text).toBinary({}).buffer;
}
