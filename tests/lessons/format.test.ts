/** The lesson reference documents exactly the keys that the parser accepts. */
import { readFileSync } from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { bytesOf } from '../../src/kernel/bytes.ts';
import { formatProblem, readLesson } from '../../src/lesson/read/index.ts';
import { YamlPart } from '../../src/lesson/read/yaml-part.ts';

afterEach(() => vi.restoreAllMocks());

it('lessons/FORMAT.md is a valid lesson and lists every key', () => {
  const manual = readFileSync('lessons/FORMAT.md', 'utf8');
  const yaml = /^```yaml\n(.*?)^```/ms.exec(manual)?.[1] ?? '';
  const shown = /^````markdown\n(.*?)^````/ms.exec(manual)?.[1] ?? '';
  // The reference shows the text of only one goal and hint, so add the others.
  const ids = (what: RegExp): string[] => [...yaml.matchAll(what)].map(([, id = '']) => id);
  const section = (kind: string, id: string): string => `### ${kind} ${id}\n\nSaid.\n\n`;
  const goals = ids(/^ {6}- \{id: ([\w-]+), (?!when|for:)(?=\w+:)/gm).slice(1);
  const others = [
    ...goals.map((id) => section('goal', id)),
    section('hint', 'too-many'),
    section('hint', 'forced'),
  ].join('');
  const words = shown.replace('### done', `${others}### done`);
  const files: Record<string, string> = {
    'lesson.yaml': yaml,
    'en.md': words,
    'zh-CN.md': words,
    'web.yaml': 'kind: Deployment',
  };

  const known = new Set<string>();
  const { fields } = YamlPart.prototype;
  vi.spyOn(YamlPart.prototype, 'fields').mockImplementation(function (
    this: YamlPart,
    needed: readonly string[],
    free: readonly string[] = [],
  ) {
    for (const key of [...needed, ...free]) known.add(key);
    return fields.call(this, needed, free);
  } as typeof fields);
  const { problems } = readLesson(
    (path) => bytesOf(files[path.replace('every-key/', '')] ?? ''),
    'every-key',
  );
  expect(problems.map((problem) => formatProblem(problem))).toEqual([]);
  // A lesson has one kind, so the keys of an assignment are in an example of their own.
  const examples = yaml + /^```text\nkind: assignment\n(.*?)^```/ms.exec(manual)?.[1];
  expect([...known].filter((key) => !new RegExp(`\\b${key}:`).test(examples))).toEqual([]);
});
