import { expect, it } from 'vitest';
import { catalogueEntryOf, cheatSheetEntryOf } from './catalogue-entry.ts';
import type { LessonModule } from './course.ts';
import type { LessonKind } from './lesson.ts';
import type { LessonWords } from './words.ts';

const link = { link: 'Docs', href: 'https://kubernetes.io/docs/' };

const wordsWith = (name: string, comment: string): LessonWords => ({
  title: 'Title',
  about: 'Summary',
  steps: {
    first: {
      task: [{ text: [{ mention: 'Pod', term: 'pod' }, { strong: 'not a term' }] }],
      done: [{ list: [[{ strong: name, term: 'selector' }]] }],
      ...{ goals: {}, fails: {}, hints: {}, cues: {}, notes: {} },
    },
  },
  end: [],
  recap: {
    blocks: [{ list: [['A fact.'], [link]] }, { listing: 'kubectl get pods', language: 'sh' }],
    commands: [{ command: 'kubectl get pods', comment }],
  },
  terms: { pod: { name: 'Pod', definition: '…' }, selector: { name, definition: '…' } },
});

const moduleOf = (kind: LessonKind): LessonModule => ({
  lesson: {
    ...{ id: 'a', kind, minutes: 3, world: { name: 'one-node', seed: 1 } },
    ...{ setup: { apply: [] }, names: {} },
    steps: [
      { id: 'first', goals: [], hints: [] },
      { id: 'your-turn', edition: 2, goals: [], hints: [] },
    ],
  },
  words: { en: wordsWith('selector', 'List'), zh: wordsWith('选择算符', '列出') },
  par: {},
});

it("a lesson's entry has the terms in bold, the recap's commands and the added steps", () => {
  expect(catalogueEntryOf(moduleOf('lesson'))).toMatchObject({
    terms: [{ en: 'selector', zh: '选择算符' }],
    commands: [{ command: 'kubectl get pods', comment: { en: 'List', zh: '列出' } }],
    addedSteps: ['your-turn'],
  });
});

it("a challenge's entry has no terms or commands, which would give its cause away", () => {
  expect(JSON.stringify(catalogueEntryOf(moduleOf('challenge')))).not.toMatch(/selector|kubectl/);
});

it('the cheat sheet splits a recap into terms, facts, commands and links', () => {
  expect(cheatSheetEntryOf(moduleOf('lesson'))?.zh).toEqual({
    terms: [{ name: '选择算符', definition: '…' }],
    facts: [['A fact.']],
    commands: [{ command: 'kubectl get pods', comment: '列出' }],
    links: [link],
  });
});
