import { describe, expect, it } from 'vitest';
import { openConstants } from '../build/constants.ts';
import { type HasRun, split } from '../build/split.ts';

/** The same declaration as in src/worker/deferred/missing-code.ts. */
const prelude = `const parts = Array.from({ length: Number('__PARTS__') || 0 }, () => () => { throw new Error('absent'); });\n`;

/** Treats all functions as executed, except those that start with IDLE. */
const hasRun =
  (code: string): HasRun =>
  ({ node }) =>
    !code.slice(node.start, Math.min(node.end, node.start + 60)).includes('IDLE');

interface Program {
  readonly first: string;
  readonly rest: string;
  /** Evaluates an expression in the program, before or after the second file has loaded. */
  readonly early: (expression: string) => unknown;
  readonly late: (expression: string) => unknown;
}

function splitProgram(text: string): Program {
  const code = prelude + text;
  const { first, rest } = split(
    code,
    hasRun(code),
    [],
    ({ start, end }) => /LIBRARY (\w+)/.exec(code.slice(start, end))?.[1],
  );
  const install = rest.replace('export function install', 'return function install');
  const run = (expression: string, second: string): unknown =>
    // oxlint-disable-next-line no-implied-eval, typescript/no-implied-eval
    new Function('second', `${first}\n${second};\nreturn ${expression};`)(install);
  return {
    first,
    rest,
    early: (expression) => run(expression, ''),
    late: (expression) => run(expression, 'new Function(second)()(parts, parts.lend())'),
  };
}

describe('splitting a program into two files', () => {
  it('keeps executed functions in the first file, and defers the others', () => {
    const program = splitProgram(`
      const table = { greeting: 'hello' };
      const onlyLate = { answer: 42 };
      function used() { return table.greeting; }
      function later(name) { /* IDLE */ return used() + ' ' + name + ' ' + onlyLate.answer; }
      globalThis.doors = [used, later];`);
    expect(program.first).not.toContain('onlyLate');
    expect(program.early('used()')).toBe('hello');
    expect(() => program.early(`later('you')`)).toThrow('absent');
    expect(program.late(`later('you')`)).toBe('hello you 42');
  });

  it('defers methods, accessors, generators and arrow functions without changing them', () => {
    const program = splitProgram(`
      class Counter {
        count = 1;
        more(by) { /* IDLE ${'.'.repeat(120)} */ this.count += by; return this; }
        get double() { /* IDLE ${'.'.repeat(120)} */ return 2 * this.count; }
        static of(count) { /* IDLE ${'.'.repeat(120)} */ return new Counter().more(count); }
        *['all']() { /* IDLE ${'.'.repeat(120)} */ yield this.count; yield this.double; }
      }
      const tools = {
        sum: (...all) => { /* IDLE ${'.'.repeat(120)} */ return all.reduce((a, b) => a + b); },
        *each(of) { /* IDLE ${'.'.repeat(120)} */ yield* of; },
      };
      globalThis.doors = [Counter, tools];`);
    expect(program.first).not.toContain('IDLE');
    expect(program.late(`[...Counter.of(4).all()]`)).toEqual([5, 10]);
    expect(program.late(`tools.sum(...tools.each([1, 2, 3]))`)).toBe(6);
  });

  it('keeps functions that use mutable variables, private names or super', () => {
    const program = splitProgram(`
      let count = 0;
      function next() { /* IDLE ${'.'.repeat(120)} */ count += 1; return count; }
      const isFirst = () => /* IDLE ${'.'.repeat(120)} */ count === 0;
      class Base { name() { return 'base'; } }
      class Heir extends Base {
        #own = 7;
        name() { /* IDLE ${'.'.repeat(120)} */ return super.name() + this.#own; }
      }
      globalThis.doors = [next, isFirst, Heir];`);
    expect(program.early('[isFirst(), next(), next(), isFirst()]')).toEqual([true, 1, 2, false]);
    expect(program.early('new Heir().name()')).toBe('base7');
  });

  it('distinguishes local names from top-level names', () => {
    const program = splitProgram(`
      const text = 'outer';
      const heavy = 'heavy';
      function live(heavy) { { const text = 'inner'; heavy += text; } return heavy + text; }
      function later() { /* IDLE */ return heavy; }
      globalThis.doors = [live, later];`);
    expect(program.first).not.toContain(`= 'heavy'`);
    expect(program.early(`live('')`)).toBe('innerouter');
    expect(program.late('later()')).toBe('heavy');
  });

  it('defers nested functions and passes them their captured variables', () => {
    const rest = `/* IDLE ${'.'.repeat(120)} */`;
    const program = splitProgram(
      `
      class Heavy { constructor(of) { this.of = of; } }
      function make(kind, { size }) {
        let count = 0;
        const label = kind + size;
        return {
          heavy: (extra) => new Heavy([label, extra]),
          *each(from) { ${rest} yield label; yield* [from, size]; },
          next() { ${rest} count += 1; return count; },
          bound: function () { ${rest} return [1].map(() => this.size + size); },
          size,
        };
      }
      const made = make('a', { size: 3 });
      globalThis.doors = made;`.replace('new Heavy', '/* IDLE */ new Heavy'),
    );
    expect(program.first).not.toContain('class Heavy');
    expect(program.early('[made.next(), made.next()]')).toEqual([1, 2]);
    expect(program.late(`made.heavy('x').of`)).toEqual(['a3', 'x']);
    expect(program.late('[...made.each(9)]')).toEqual(['a3', 9, 3]);
    expect(program.late('made.bound()')).toEqual([6]);
  });

  it('initialises a library in the file that first needs it', () => {
    const library = (name: string) => `
      const ${name} = [/* LIBRARY ${name} */];
      for (const n of [1, 2]) /* LIBRARY ${name} */ ${name}.push(n);`;
    const program = splitProgram(`${library('soon')}${library('rarely')}
      globalThis.doors = [soon, () => /* IDLE */ rarely];`);
    expect(program.first).not.toContain('rarely');
    expect(program.early('doors[0]')).toEqual([1, 2]);
    expect(program.late('doors[1]()')).toEqual([1, 2]);
  });

  it.each([
    ['a local variable named parts', 'const parts = [1].map(() => IDLE n); return parts[0];'],
    ['a captured variable named a', 'const a = n; return (() => IDLE a)();'],
    [
      'a constant that is declared later',
      'const get = ((it) => IDLE () => late)(); const late = n; return get();',
    ],
    [
      'a constant that refers to itself',
      'const own = ((it) => IDLE () => own && n)(); return own();',
    ],
    [
      'a function that calls itself',
      'return (function down(i) { IDLE return i ? down(i - 1) : n; })(2);',
    ],
  ])('preserves behaviour with %s', (_, body) => {
    const idle = body.replace('IDLE', `/* IDLE ${'.'.repeat(120)} */`);
    const program = splitProgram(`globalThis.doors = function (n) {${' '.repeat(60)}${idle}};`);
    expect(program.late('doors(7)')).toBe(7);
  });

  it('defers unread constants, and creates each only once', () => {
    const long = (word: string) => `[${Array.from({ length: 40 }, () => `'${word}'`).join()}]`;
    const { code, constants } = openConstants(
      `${prelude}const words = { seen: ${long('seen')}, idle: ${long('idle')}, short: 1,
        table: { row: ${long('idle')} }, async wait() { return await ${long('idle')} } };
      globalThis.doors = words;`,
    );
    const isSeen: HasRun = ({ node }) => !code.slice(node.start, node.end).includes('idle');
    const { first, rest } = split(code, isSeen, constants);
    expect(first).toContain(`seen: ['seen'`);
    expect(first).not.toContain(`'idle'`);
    expect(first).not.toMatch(/\brow\b/);
    const install = rest.replace('export function install', 'return function install');
    // oxlint-disable-next-line no-implied-eval, typescript/no-implied-eval
    const run = new Function(
      'install',
      `${first}\nnew Function(install)()(parts, parts.lend());\nreturn words;`,
    );
    const words = run(install);
    expect(words.table.row).toHaveLength(40);
    expect(words.wait()).toBeInstanceOf(Promise);
    expect(words['idle']).toHaveLength(40);
    expect(words['idle']).toBe(words['idle']);
  });
});
