import { expect, test } from 'vitest';
import { LineEditor } from '../../workspace/console/line-editor.ts';
import { typedLines } from './task-history.ts';

const line = (text: string) =>
  ({ at: 0, input: { type: 'line', terminal: 'console', text } }) as const;

test('the up arrow goes through the lines of the open task only', () => {
  const setup = { at: 0, input: { type: 'script', run: 1, script: 'the setup' } } as const;
  const editor = new LineEditor(['another task']);
  editor.history = typedLines([setup, line('ls'), line(''), line('ls'), line('cd /\npwd')]);
  const shown = [1, 2, 3, 4].map(() => {
    editor.key('\x1b[A');
    return editor.line.text;
  });
  expect(shown).toEqual(['pwd', 'cd /', 'ls', 'ls']);
  expect(editor.history).toHaveLength(3);
});
