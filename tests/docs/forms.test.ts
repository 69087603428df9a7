/** The pages about pictures agree with the keys that a subject accepts. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { formKeys } from '../../src/lesson/subject/form-keys.ts';

const guide = readFileSync('lessons/SUBJECTS.md', 'utf8');
const sections = readFileSync('lessons/FORMS.md', 'utf8').split(/^## /m);

const codeIn = (text: string): string[] => [...text.matchAll(/`([^`]+)`/g)].map((each) => each[1]);

/** Returns the first cell of each row, in the tables whose heading starts with `title`. */
function firstCells(section: string, title: string): string[] {
  return section
    .split('\n\n')
    .filter((block) => block.startsWith(`| ${title}`))
    .flatMap((table) => table.trim().split('\n').slice(2))
    .map((row) => row.split('|')[1]);
}

describe.each(Object.entries(formKeys))('the form %s', (form, keys) => {
  const section = sections.find((each) => each.startsWith(`${form}\n`)) ?? '';
  const fieldCells = firstCells(section, 'Field');
  const fields = fieldCells.flatMap(codeIn);

  it('is offered in SUBJECTS.md', () => {
    expect(guide).toContain(`[\`${form}\`](FORMS.md#${form})`);
  });

  it('has exactly its fields in FORMS.md, and marks the defaults', () => {
    const named = codeIn(section.replace(/^```.*?^```/gms, ''));
    expect(keys.fields.filter((field) => !named.includes(field))).toEqual([]);
    expect(fields.filter((field) => !keys.fields.includes(field))).toEqual([]);
    const defaults = fieldCells.flatMap((cell) => codeIn(/.*\(default\)/.exec(cell)?.[0] ?? ''));
    expect(new Set(defaults)).toEqual(new Set(keys.defaultFields));
  });

  it('has exactly its moments and paths in FORMS.md', () => {
    const isNamed = (name: string): boolean => new RegExp(`\`(path: )?${name}\``).test(section);
    expect([...keys.moments, ...keys.paths].filter((name) => !isNamed(name))).toEqual([]);
    const moments = firstCells(section, 'Moment').flatMap(codeIn);
    expect(moments.filter((moment) => !keys.moments.includes(moment))).toEqual([]);
    const paths = firstCells(section, 'Path').flatMap(codeIn);
    expect(paths.filter((path) => !keys.paths.includes(path))).toEqual([]);
  });
});
