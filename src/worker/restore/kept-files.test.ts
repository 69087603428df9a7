import { expect, it } from 'vitest';
import { keepFiles } from './kept-files.ts';

const filesOf = (texts: Record<string, string>) =>
  Object.entries(texts).map(([path, text]) => ({ path, text }));
const working = filesOf({ task: 'given', needed: 'given', unused: 'given', 'chart/a': 'given' });
const use = {
  isOutput: (path: string) => path === 'output',
  isTask: (path: string) => path === 'task',
  isNeeded: (path: string) => path !== 'unused',
};

it.each<[Record<string, string>, Record<string, string>]>([
  [{ needed: 'given', '.kube/cache/a': 'x' }, {}],
  [
    { own: 'x', unused: 'x' },
    { own: 'x', unused: 'x' },
  ],
  [{ task: 'x' }, { task: 'x', 'lesson-files/task': 'given' }],
  [
    { needed: 'x', 'my-files/needed': 'old' },
    { 'my-files-2/needed': 'x', 'my-files/needed': 'old' },
  ],
  [{ 'chart/b': 'x' }, { 'my-files/chart/b': 'x' }],
  [{ output: 'x' }, { 'my-files/output': 'x' }],
  [{ chart: 'x' }, { 'my-files/chart': 'x' }],
  [
    { '.kube/config': 'x', token: 'eyJa.eyJb.c' },
    { 'my-files/.kube/config': 'x', 'my-files/token': 'eyJa.eyJb.c' },
  ],
])('writes %j as %j', (own, written) => {
  expect(keepFiles(filesOf(own), working, use).files).toEqual(filesOf(written));
});
