import { expect, it } from 'vitest';
import { isOwnFormat } from './own-format.ts';

const inputs = [{ at: 1, input: { type: 'line', terminal: 'console', text: 'ls' } }];
const session = JSON.stringify({ format: 'kubarium-session', version: 1, inputs });

it.each([
  ['package.json', '{"name": "kubarium-demo", "scripts": {"format": "prettier ."}}'],
  ['tsconfig.json', '{ // comment\n "compilerOptions": {}'],
  ['data.json', '[1, 2]'],
  ['empty.json', ''],
  ['report.json', '{"format": "kubarium-test", "version": 1}'],
  ['notes.md', `A session looks like this: ${session}`],
])('leaves %s to the editor', (name, text) => expect(isOwnFormat(text, name)).toBe(false));

it.each([
  ['renamed', 'work.txt', session],
  ['in a fence', 'chat.txt', `\`\`\`json\n${session}\n\`\`\``],
  ['cut at its end', 'a.json', session.slice(0, 50)],
  ['cut in its first field', 'a.json', session.slice(0, 22)],
  ['without its start', 'a.json', session.slice(30)],
])('recognises a session that is %s', (_, name, text) => {
  expect(isOwnFormat(text, name)).toBe(true);
});
