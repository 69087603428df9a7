import { createContext, runInContext } from 'node:vm';
import { afterEach, describe, expect, it } from 'vitest';
import { parseBundle } from '../build/bundle.ts';
import { groupIntoChunks } from '../build/chunks.ts';
import { findConstants, withGetters } from '../build/constants.ts';
import { emit } from '../build/emit.ts';
import { type Coverage, Split } from '../build/split.ts';
import { isFunction } from '../build/syntax.ts';
import { chunkLoad } from '../src/worker/deferred/chunk-failure.ts';
import { ChunkLoader } from '../src/worker/deferred/chunk-loader.ts';

/** Marks a function that did not run, and makes it long enough for a stub. */
const idle = `/* IDLE ${'.'.repeat(80)} */`;

/** Splits a bundle in which the innermost function or constant around each `IDLE` did not run. */
function splitOf(code: string, given?: Coverage): Split {
  const bundle = parseBundle(code);
  const constants = findConstants(bundle);
  const spans = [...bundle.movables.filter(({ node }) => isFunction(node)), ...constants].toSorted(
    (a, b) => a.start - b.start,
  );
  const unused = [...code.matchAll(/IDLE/g)].flatMap(
    ({ index }) => spans.findLast(({ start, end }) => start <= index && index < end) ?? [],
  );
  const coverage = (at: number): boolean =>
    !unused.some(({ start, end }) => start <= at && at < end);
  return new Split(bundle, { constants, coverage: given ?? coverage, isEssential: () => false });
}

afterEach(() => void (chunkLoad.hasFailed = false));

describe.each(['one chunk', 'a chunk for each unit'])('a bundle that is split into %s', (mode) => {
  /** Runs the first file. The bundle puts what a test uses into `globalThis.api`. */
  function start(code: string, coverage?: Coverage) {
    const split = splitOf(code, coverage);
    const groups = mode === 'one chunk' ? [split.deferred] : split.deferred.map((unit) => [unit]);
    const chunks = groups.map((units, index) => ({ name: String(index), units }));
    const { first, chunks: scripts, sizes } = emit(split, chunks);
    const loaded: string[] = [];
    const load = (url: string): void => {
      const script = scripts[Number(url.split(/[-.]/)[2])] as string;
      loaded.push(script);
      runInContext(script, context);
    };
    const loader = new ChunkLoader(
      { version: 'v', names: chunks.map(({ name }) => name), sizes, hints: {} },
      { loadSync: load, load: async (url) => load(url) },
    );
    const context = createContext(loader.globals);
    runInContext(`'use strict';${first}`, context);
    const run = (expression: string): unknown => structuredClone(runInContext(expression, context));
    return { first, loaded, run };
  }

  it('keeps the code that ran, and loads other code when it is called', () => {
    const { first, loaded, run } = start(`
      const table = { greeting: 'hello' };
      const onlyLate = { answer: 42 };
      function used() { return table.greeting; }
      function later(name) { ${idle} return used() + ' ' + name + ' ' + onlyLate.answer; }
      globalThis.api = { used, later };`);
    expect(first).not.toContain('42');
    expect(run('api.used()')).toBe('hello');
    expect(loaded).toEqual([]);
    expect(run(`api.later('you')`)).toBe('hello you 42');
    expect(loaded).not.toEqual([]);
  });

  it('defers methods, accessors, generators and arrow functions', () => {
    const { first, run } = start(`
      const key = ['all'][0];
      class Counter {
        count = 1;
        more(by) { ${idle} this.count += by; return this; }
        get double() { ${idle} return 2 * this.count; }
        static of(count) { ${idle} return new Counter().more(count); }
        *[key]() { ${idle} yield this.count; yield this.double; }
      }
      const tools = {
        sum: (...all) => { ${idle} return all.reduce((a, b) => a + b); },
        *each(of) { ${idle} yield* of; },
      };
      globalThis.api = { Counter, tools };`);
    expect(first).not.toContain('IDLE');
    expect(run(`[...api.Counter.of(4).all()]`)).toEqual([5, 10]);
    expect(run(`api.tools.sum(...api.tools.each([1, 2, 3]))`)).toBe(6);
  });

  it('shares a mutable variable between the first file and the chunks', () => {
    const { first, run } = start(`
      let count = 0;
      function next() { ${idle} count += 1; return { count }; }
      globalThis.api = { next, read: () => count };`);
    expect(first).not.toContain('IDLE');
    expect(run('[api.read(), api.next(), api.read()]')).toEqual([0, { count: 1 }, 1]);
  });

  it('keeps a method that uses super or a private name', () => {
    const { loaded, run } = start(`
      class Base { name() { return 'base'; } }
      class Derived extends Base {
        #own = 7;
        name() { ${idle} return super.name() + this.#own; }
      }
      globalThis.api = Derived;`);
    expect(run('new api().name()')).toBe('base7');
    expect(loaded).toEqual([]);
  });

  it('keeps the identity of deferred functions and values', () => {
    const { run } = start(`
      const shared = new Map();
      function listener() { ${idle} return shared; }
      function same() { ${idle} return [listener, shared]; }
      globalThis.api = { listener, same };`);
    expect(run('api.same()[0] === api.listener')).toBe(true);
    expect(run('api.same()[1] === api.listener()')).toBe(true);
  });

  it('tells a local variable from a top-level one of the same name', () => {
    const { first, run } = start(`
      const text = 'outer';
      const heavy = 'HEAVY';
      function live(heavy) { { const text = 'inner'; heavy += text; } return heavy + text; }
      function later() { ${idle} return heavy; }
      globalThis.api = { live, later };`);
    expect(first).not.toContain('HEAVY');
    expect(run(`api.live('')`)).toBe('innerouter');
    expect(run('api.later()')).toBe('HEAVY');
  });

  it('passes a nested function the variables that it captures', () => {
    const { first, loaded, run } = start(`
      class Heavy { constructor(of) { this.of = of; } }
      function make(kind, { size }) {
        let count = 0;
        const label = kind + size;
        return {
          heavy: (extra) => ${idle} new Heavy([label, extra]),
          *each(from) { ${idle} yield label; yield* [from, size]; },
          next() { count += 1; return count; },
          bound: function () { ${idle} return [1].map(() => this.size + size); },
          size,
        };
      }
      globalThis.api = make('a', { size: 3 });`);
    expect(first).not.toContain('constructor');
    expect(run('[api.next(), api.next()]')).toEqual([1, 2]);
    expect(loaded).toEqual([]);
    expect(run(`api.heavy('x').of`)).toEqual(['a3', 'x']);
    expect(run('[...api.each(9)]')).toEqual(['a3', 9, 3]);
    expect(run('api.bound()')).toEqual([6]);
  });

  it('initializes a library in the file that first needs it', () => {
    const library = (name: string): string =>
      `\n// node_modules/${name}/index.js\nconst ${name} = [];
      for (var n${name} of [1, 2]) ${name}.push('${name}' + n${name});`;
    const { first, run } = start(`${library('soon')}${library('rarely')}\n// src/main.ts
      globalThis.api = [soon, () => ${idle} rarely];`);
    expect(first).not.toContain('rarely');
    expect(run('api[0]')).toEqual(['soon1', 'soon2']);
    expect(run('api[1]()')).toEqual(['rarely1', 'rarely2']);
  });

  it.each([
    ['a captured variable with a short name', 'const a = n; return (() => IDLE a)();'],
    ['a captured variable that changes', 'let a = 0; (() => IDLE a += n)(); return a;'],
    ['a later constant', 'const get = ((it) => IDLE () => late)(); const late = n; return get();'],
    [
      'a constant in its own initializer',
      'const own = ((it) => IDLE () => own && n)(); return own();',
    ],
    ['a recursive function', 'return (function down(i) { IDLE return i ? down(i - 1) : n; })(2);'],
    [
      'a yield',
      'const g = (function* () { return Number(IDLE yield n); })(); return g.next().value;',
    ],
    ['an optional chain', 'return n.missing?.(IDLE n).length ?? n;'],
    ['an assignment in an expression', 'let a = 0; Number(IDLE a = n); return a;'],
    [
      'a hoisted function that is called early',
      'const a = get(true); const b = 0; function get(is) { return is ? IDLE n : b; } return a;',
    ],
    ['arguments in an arrow function', 'return (() => IDLE arguments[0])();'],
  ])('behaves the same with %s', (_, body) => {
    const code = `globalThis.api = function (n) { ${body.replace('IDLE', idle)} };`;
    // Only the outer function ran.
    const outer = code.indexOf('function');
    expect(start(code, (offset) => offset <= outer).run('api(7)')).toBe(7);
  });

  it('defers a long expression in a branch that did not run', () => {
    const code = `
      class Checker {
        limit = 3;
        check(name, size) {
          const extra = size - this.limit;
          if (extra <= 0) return 'ok';
          return [name, 'is larger than the limit of', this.limit, 'by', extra].join(' ');
        }
      }
      globalThis.api = new Checker();`;
    const [from, end] = [code.indexOf('return [name'), code.indexOf('globalThis')];
    const { first, loaded, run } = start(code, (offset) => offset < from || offset >= end);
    expect(first).not.toContain('larger');
    expect(run(`api.check('a', 1)`)).toBe('ok');
    expect(loaded).toEqual([]);
    expect(run(`api.check('a', 5)`)).toBe('a is larger than the limit of 3 by 2');
  });

  it('defers constants that were not read, and evaluates each once', () => {
    const list = (word: string): string => `[${Array<string>(40).fill(`'${word}'`).join()}]`;
    const { first, run } = start(`
      globalThis.api = { seen: ${list('seen')}, unread: ${list('IDLE')}, short: 1 };`);
    expect(first).toContain(`seen: ['seen'`);
    expect(first).not.toContain('IDLE');
    expect(run('api.unread')).toHaveLength(40);
    expect(run('api.unread === api.unread')).toBe(true);
  });
});

it('the profiled copy has a getter for each large constant, and maps offsets back', () => {
  const code = `globalThis.api = { table: { row: '${'x'.repeat(50)}' }, last: 1 };`;
  const instrumented = withGetters(code, findConstants(parseBundle(code)));
  const context = createContext();
  runInContext(instrumented.code, context);
  expect(runInContext('api.table === api.table && api.table.row.length', context)).toBe(50);
  expect(instrumented.originalOffset(instrumented.code.indexOf('get row'))).toBe(
    code.indexOf('row'),
  );
  expect(instrumented.originalOffset(instrumented.code.indexOf('last'))).toBe(code.indexOf('last'));
});

it('each folder in programs/ and addons/ gets its own chunks, however small it is', () => {
  const modules = [
    'programs/helm/a',
    'programs/helm/charts/b',
    'addons/registry/c',
    'shell/d',
    'api/e',
  ];
  const code = modules
    .map((path, i) => `// src/${path}.ts\nfunction f${i}() { ${idle} }\n`)
    .join('');
  const { deferred } = splitOf(`${code}globalThis.api = [f0, f1, f2, f3, f4];`);
  expect(groupIntoChunks(deferred, []).map(({ name, units }) => [name, units.length])).toEqual([
    ['programs.helm', 2],
    ['addons.registry', 1],
    ['core', 2],
  ]);
});
