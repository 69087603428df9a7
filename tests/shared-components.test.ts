/** The page uses the components and widths of src/app/ui, and has no copies of them. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { resolveWidths } from '../src/app/ui/widths.ts';

const app = new URL('../src/app/', import.meta.url);
const files = readdirSync(app, { recursive: true, encoding: 'utf8' })
  .filter((path) => /(?<!\.test)\.(svelte|css|ts)$/.test(path))
  .map((path) => path.replaceAll('\\', '/'))
  .map((path) => ({ path, text: readFileSync(new URL(path, app), 'utf8') }));

it.each([
  ['a dialog element', /<dialog\b/, ['ui/Dialog.svelte']],
  ['the class of a button', /class="button\b/, []],
  ['a tab list', /role="tablist"/, ['ui/Tabs.svelte']],
  ['a menu', /role="menu"/, ['ui/Menu.svelte']],
  ['Floating UI', /@floating-ui/, ['ui/Floating.svelte']],
  // This one is Vim's own function, for `:s///c`.
  ['a call of confirm()', /\bconfirm\(/, ['workspace/editor/vim/pattern-commands.ts']],
  // dashboard-style.ts styles a simulated website.
  [
    'an unnamed width',
    /(@media|matchMedia|MediaQuery\().*width\s*[:<>]/,
    ['workspace/browser/dashboard-style.ts'],
  ],
])('no other file has %s', (_, pattern, allowed) => {
  expect(
    files
      .filter(({ text }) => pattern.test(text))
      .map(({ path }) => path)
      .toSorted(),
  ).toEqual(allowed);
});

it('a named width becomes pixels, and an unknown name is an error', () => {
  expect(resolveWidths('(--above-phone) and (--tablet)')).toBe(
    '(min-width: 641px) and (max-width: 1000px)',
  );
  expect(() => resolveWidths('(--watch)')).toThrow('no width is named watch');
});
