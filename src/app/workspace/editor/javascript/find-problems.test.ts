import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { findJavaScriptProblems } from './find-problems.ts';
import { nodeGlobals } from './globals.ts';

const problemsIn = (path: string, text: string): string[] =>
  findJavaScriptProblems(path, text).map(
    ({ line, column, cause }) => `${line}:${column} ${Object.values(cause).join(' ').trim()}`,
  );

it.each([
  ['a.js', 'f({\n  a: 1\n  b: 2 });', '3:3 unexpected b'],
  ['a.js', "import fs from 'fs';\nfs.f(1 2);", '2:8 unexpected 2'],
  ['a.js', 'function f() {\n  return 1;\n\n', '2:1 unexpectedEnd'],
  ['a.js', "const a = 'b;", '1:11 unclosed'],
  ['a.js', 'let a = [1\uff0c2];', '1:11 character \uff0c'],
  ['a.js', 'let a;\nlet a;', '2:5 declaredTwice a'],
  ['a.mjs', 'function f() { await f(); }', '1:16 awaitOutsideAsync'],
  ['a.js', 'function f() { await f(); }', '1:22 awaitOutsideAsync'],
  ['a.js', 'break;', '1:1 syntax Unsyntactic break'],
  ['a.js', 'const name = 1;\nconsole.log(`${nmae}`);', '2:16 unknownName nmae name'],
  ['a.js', '{ const inner = 1; }\ninner;', '2:1 unknownName inner'],
  ['a.js', 'require("fs");\ndb.query();', '2:1 unknownName db'],
  ['a.js', 'require("http").createServer(() => test);', '1:36 unknownName test'],
  ['a.mjs', 'count = 1;', '1:1 unknownName count'],
  ['a.js', "import 'fs';\nrequire('os');", '2:1 onlyInCommonJs require'],
])('%s with %j has the problem %s', (path, text, expected) => {
  expect(problemsIn(path, text)).toEqual([expected]);
});

it.each([
  '#!/usr/bin/env node\nif (!module.parent) return; console.log(arguments, __dirname);',
  'await fetch(import.meta.url);',
  "import data from './a.json' with { type: 'json' }; export { data as default };",
  'class A { static #b = 1; c = A.#b; static { this.d ??= new.target; } }',
  'count = 0; count++; for (key in {}) console.log(key);',
  'if (true) { function f() {} } f();',
  "globalThis.cache = {}; cache.a = typeof Deno === 'undefined' || Deno.version;",
  'outer: for (const { a = 1, ...b } of []) try { a + b; } catch { continue outer; }',
  'document.title = helperOfAnotherScript();',
  "const app = require('./app'); describe('app', () => beforeEach(app));",
  "db.createUser({ user: 'a', since: ISODate() });",
  'export default () => <main>Hello</main>;',
  '('.repeat(50_000),
])('finds nothing in valid program %#', (text) => {
  expect(problemsIn('a.js', text)).toEqual([]);
});

it('finds only the intended errors in the programs of tests and lessons, and in express', () => {
  const folders = ['tests/node-programs/programs', 'lessons', 'node_modules/express/lib'];
  const files = folders.flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((name) => /\.[cm]?js$/.test(name))
      .map((name) => `${folder}/${name.replaceAll('\\', '/')}`),
  );
  expect(files.length).toBeGreaterThan(80);
  const found = files.flatMap((file) =>
    problemsIn(file, readFileSync(file, 'utf8')).map(
      (problem) => `${file.split('/').at(-1)} ${problem.replace(/^\S+ /, '')}`,
    ),
  );
  expect([...new Set(found)].toSorted()).toMatchInlineSnapshot(`
    [
      "error-lines.js unknownName missing",
      "error-messages.js unknownName missing",
    ]
  `);
});

it('knows every global of the real Node.js', () => {
  const code = 'console.log(Object.getOwnPropertyNames(globalThis).join())';
  const options = { input: code, encoding: 'utf8' } as const;
  const names = execFileSync(process.execPath, ['--input-type=module'], options).trim().split(',');
  expect(nodeGlobals).toEqual(
    expect.arrayContaining(names.filter((name) => !/Storage$/.test(name))),
  );
});
