import { expect, it } from 'vitest';
import type { CheatSheetPart } from '../../../worker/protocol.ts';
import { assembleSheet, type SheetSection } from './cheat-sheet.ts';
import { parseQuery } from './match.ts';

const part = (name: string, fact: string, comment: string): CheatSheetPart => ({
  terms: [{ name, definition: '…' }],
  facts: [[fact, { code: 'app=web' }]],
  commands: [{ command: 'kubectl get svc', comment }],
  links: [{ link: 'Docs', href: 'https://kubernetes.io/docs/' }],
});
const recaps = [
  {
    id: 'a',
    en: part('node', 'Pods move.', 'List them'),
    zh: part('节点', 'Pod 会迁移。', '列出'),
  },
  {
    id: 'b',
    en: part('node', 'Labels select.', 'Again'),
    zh: part('节点', '标签用于选择。', '再次'),
  },
];

const sheet = (query: string): SheetSection[] => assembleSheet(recaps, parseQuery(query), 'en');
const sizes = (query: string): string[] =>
  sheet(query).map(
    (one) => `${one.id} ${one.terms.length} ${one.facts.length} ${one.commands.length}`,
  );

it('lists a term or a command once, under the first lesson that has it', () => {
  expect(sizes('')).toEqual(['a 1 1 1', 'b 0 1 0']);
});

it('keeps only the lines that match, in either language', () => {
  expect(sizes('节点')).toEqual(['a 1 0 0']);
  expect(sizes('标签 web')).toEqual(['b 0 1 0']);
  expect(sizes('list services')).toEqual(['a 0 0 1']);
  expect(sizes('volume')).toEqual([]);
  expect(sheet('列出')[0]?.commands[0]?.comment).toBe('List them');
});
