import { expect, test } from 'vitest';
import { compactClassesIn } from '../build/compact-classes.ts';

test.each([
  [
    'class A { private size = 1; more = () => this.size; }',
    'class A { private _0 = 1; more = () => this._0; }',
  ],
  [
    'class A { text = "中文"; private *run(a = this.run) { this.run(); return { run: 1 }; } }',
    'class A { text = "中文"; private *_0(a = this._0) { this._0(); return { run: 1 }; } }',
  ],
  [
    'class A { private get a() { return 1; } private set a(b) { this.a; } }',
    'class A { private get _0() { return 1; } private set _0(b) { this._0; } }',
  ],
  [
    'class A { private readonly a: B; readonly b?: C; constructor() { this.a = 1; } }',
    'class A {  readonly b?: C; constructor() { this._0 = 1; } }',
  ],
])('compacts %s', (source, expected) => {
  expect(compactClassesIn(source)).toBe(expected);
});

test.each([
  ['a public member', 'class A { size = 1; read() { return this.size; } }'],
  [
    "another instance's member",
    'class A { private size = 1; read(a: A) { return a.size + this.size; } }',
  ],
  ['a destructured member', 'class A { private size = 1; read() { const { size } = this; } }'],
  ['a class with computed access', 'class A { private size = 1; read(key) { return this[key]; } }'],
  [
    'a name used with another `this`',
    'class A { private size = 1; read() { return { get a() { return this.size; } }; } }',
  ],
  [
    'a class that assigns by name',
    'class A { private size = 1; set(size) { Object.assign(this, { size }); } }',
  ],
  ['a subclass', 'class B extends A { private size = 1; }'],
])('leaves %s alone', (_, source) => {
  expect(compactClassesIn(source)).toBe(source);
});
