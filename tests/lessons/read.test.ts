/** Parsing lesson files, and the errors for invalid ones. */
import { describe, expect, it } from 'vitest';
import { formatProblem, readCourse, readLesson } from '../../src/lesson/read/index.ts';
import { sampleWithChanges, readSample, sample, textAt, withFile } from './fixture.ts';

const formatProblems = ({ problems }: ReturnType<typeof readLesson>): string[] =>
  problems.map((problem) => formatProblem(problem));

describe('a valid lesson', () => {
  const { value, problems } = readLesson(readSample, sample);
  it('has no problems', () => expect(problems).toEqual([]));
  it('is parsed into steps, goals and solutions', () => {
    expect(value?.lesson.steps.map(({ id }) => id)).toEqual(['let-it-go', 'take-it-back']);
    expect(value?.lesson.setup.apply[0]?.path).toBe('start/shop.yaml');
    expect(value?.lesson.setup.apply[0]?.text).toMatch(/^apiVersion: apps\/v1\n/);
    expect(value?.lesson.steps[0]?.predict?.afterMs).toBe(10_000);
    expect(value?.lesson.steps[0]?.goals[1]?.assert).toEqual({
      kind: 'Deployment',
      metadata: { name: 'shop' },
      status: { readyReplicas: 2 },
    });
    expect(value?.proofs.waits).toEqual({ 'let-it-go': 60_000, 'take-it-back': 120_000 });
    expect(value?.proofs.solutions['by-patch']?.['let-it-go']).toMatchObject([
      { waitMs: 5000 },
      { command: 'kubectl label pod {shop} app-' },
    ]);
  });
  it('has its text parsed in both languages', () => {
    const { en, zh } = value?.words ?? {};
    expect(en?.title).toBe('One Pod walks off');
    expect(en?.steps['let-it-go']?.task).toEqual([
      {
        text: [
          'Two Pods keep the shop open. Both say ',
          { label: 'app=shop' },
          '. Give ',
          { strong: 'one' },
          ' of them another word.',
        ],
      },
      { command: 'kubectl label pod {shop} app=free --overwrite' },
    ]);
    expect(zh?.steps['let-it-go']?.predict).toEqual({
      question: ['十秒以后有几个 Pod？'],
      options: { two: ['两个'], three: ['三个'] },
      displayOrder: ['two', 'three'],
    });
    expect(zh?.steps['let-it-go']?.done).toEqual([{ text: ['ReplicaSet 数的是词，不是 Pod。'] }]);
  });
});

/** Each case: file, old text, new text, expected error, and the offset of the error's line. */
const invalidEdits: readonly (readonly [string, string, string, string, string?])[] = [
  [
    'lesson.yaml',
    'minutes: 3',
    'minute: 3',
    'the file has an unknown field "minute" (did you mean "minutes"?)',
  ],
  ['lesson.yaml', 'minutes: 3', 'minutes: soon', 'minutes must be a whole number'],
  ['lesson.yaml', 'id: one-pod-walks-off', 'id: Other', '"Other" is not a valid id'],
  [
    'lesson.yaml',
    'id: one-pod-walks-off',
    'id: other',
    'the lesson\'s id is "other", but its folder',
  ],
  [
    'lesson.yaml',
    "'size(pods) == 2'",
    "!pods.exists(p, p == 'x')",
    "this is not valid YAML: Tags and anchors must be separated from the next token by white space; put expressions in 'single quotes'",
  ],
  [
    'lesson.yaml',
    "'size(pods) == 2'",
    'deploy["a: b"] == 2',
    'this is not valid YAML: Nested mappings are not allowed in compact mappings; put',
  ],
  [
    'lesson.yaml',
    "'size(pods) == 0'",
    'deploy["a"].x == 2',
    'this is not valid YAML: Unexpected flow-seq-start at node end; put',
  ],
  [
    'lesson.yaml',
    "'size(pods) == 0'",
    "'size(pods) == 0",
    "this is not valid YAML: Missing closing 'quote; put",
  ],
  [
    'lesson.yaml',
    'minutes: 3',
    ' minutes: 3',
    'this is not valid YAML: Nested mappings are not allowed in compact mappings; check the indentation',
    '-1',
  ],
  [
    'lesson.yaml',
    'minutes: 3',
    '\tminutes: 3',
    'this is not valid YAML: Tabs are not allowed as indentation; check the indentation',
  ],
  [
    'lesson.yaml',
    'start/shop.yaml',
    'start/shp.yaml',
    'file not found: one-pod-walks-off/start/shp',
  ],
  ['lesson.yaml', 'after: 10s', 'after: 10 s', '"10 s" is not a valid duration'],
  [
    'lesson.yaml',
    'cel: ',
    'cle: ',
    'an item of goals has an unknown field "cle" (did you mean "cel"?)',
  ],
  ['lesson.yaml', 'assert: {kind: Deployment, ', 'assert: {', "assert must name the object's kind"],
  [
    'lesson.yaml',
    'two-again',
    'it-runs-alone',
    'duplicate goal "it-runs-alone", first defined on line 21',
  ],
  [
    'lesson.yaml',
    "cel: '!pods",
    "until: 'true', cel: '!pods",
    'until can only be used with always or never: this goal has cel',
  ],
  [
    'lesson.yaml',
    "cel: '!pods",
    "needs: [nobody], cel: '!pods",
    'goal "nobody-alone" needs "nobody", which does not exist',
  ],
  [
    'lesson.yaml',
    "cel: '!pods.exists(p, size(p.metadata.ownerReferences) == 0)'",
    'traffic: {to: web, success: often}',
    'to must be svc/NAME, pod/NAME or ingress/NAME',
  ],
  [
    'lesson.yaml',
    '    wait: 2m',
    '    quiz: {id: why, type: mutli, answer: a}',
    'unknown quiz type "mutli"; available: single, multi, order, match',
  ],
  [
    'lesson.yaml',
    '    wait: 2m',
    '    faults: [{do: power-off, machine: worker-1}]',
    'a fault needs either when (a condition) or after (a delay)',
  ],
  ['lesson.yaml', 'pod {shop}', 'pod {shp}', 'unknown name {shp} (did you mean "shop"?)'],
  ['lesson.yaml', '{wait: 5s}', '{do: power-of, machine: a}', 'unknown fault "power-of"'],
  [
    'lesson.yaml',
    '{wait: 5s}',
    '{do: power-off}',
    '"power-off" is not a valid fault: write power-off MACHINE',
  ],
  ['lesson.yaml', 'fails: [it-runs-alone]', 'fails: [runs]', 'unknown goal "runs"'],
  [
    'lesson.yaml',
    'hint: deleted-it',
    'hint: look-at-labels',
    'hint "look-at-labels" cannot be triggered',
  ],
  ['lesson.yaml', 'hint: deleted-it', 'hint: deleted', 'unknown hint "deleted"'],
  ['en.md', '# One Pod walks off', 'One Pod', 'the file must begin with `# ` and the title'],
  [
    'en.md',
    '### goal two-again',
    '### goal two-agian',
    'lesson.yaml has no goal "two-agian" (did you mean "two',
  ],
  [
    'en.md',
    '### goal two-again',
    '### gaol two-again',
    '"### gaol two-again" should be `### predict',
  ],
  [
    'en.md',
    '- three: Three',
    '- tree: Three',
    'lesson.yaml has no option "tree" (did you mean "three"?)',
  ],
  ['en.md', '**one**', '**one*', 'unmatched **'],
  ['en.md', '**one**', '[one](javascript:x)', 'a link must start with https://'],
  ['en.md', '**one**', '![one](https://example.com/a.png)', 'images are not supported'],
  [
    'lesson.yaml',
    'minutes: 3',
    'topic: workload\nminutes: 3',
    'unknown topic "workload" (did you mean "workloads"?)',
  ],
  ['lesson.yaml', 'minutes: 3', 'bullets: [D9.9]\nminutes: 3', 'unknown exam bullet "D9.9"'],
  [
    'lesson.yaml',
    '    wait: 2m',
    '    setup: {files: [{path: a}]}',
    'a file needs one of from, text',
  ],
  ['en.md', '`{walker}`', '`{stranger}`', 'unknown name {stranger}'],
  ['en.md', '```\nkubectl', '```fault\nunplug', 'unknown fault "unplug"', '+1'],
  ['en.md', '```\nkubectl', '```python\nkubectl', 'unknown block language "python"'],
  ['en.md', '```\nkubectl', '```text\nkubectl', '{shop} is not substituted inside a listing', '+1'],
  ['en.md', 'What do the others say?', '', 'there is no text below this heading', '-2'],
  ['zh-CN.md', '## end', '### end', '"### end" should be `### predict ID`'],
];

describe('an invalid lesson', () => {
  const all = invalidEdits.map(([file, old, by, cause, shift = '0']) => ({
    file,
    old,
    by,
    cause,
    shift,
  }));
  it.each(all)('reports replacing $old with $by in $file', ({ file, old, by, cause, shift }) => {
    const { read, lines } = sampleWithChanges(file, [[old, by]]);
    const expected = `${sample}/${file}:${Number(lines[0]) + Number(shift)}: ${cause}`;
    const messages = formatProblems(readLesson(read, sample));
    expect(
      messages.filter((each) => each.startsWith(expected)),
      messages.join('\n'),
    ).toHaveLength(1);
  });
  it('reports a wrong heading once, not for every section below it', () => {
    const { read } = sampleWithChanges('en.md', [['## step let-it-go', '## stepp let-it-go']]);
    expect(formatProblems(readLesson(read, sample))).toEqual([
      `${sample}/en.md:5: "## stepp let-it-go" should be \`## step ID\`, \`## recap\` or \`## end\``,
      `${sample}/en.md:1: "## step let-it-go" is missing`,
    ]);
  });
  it('reports sections that a language lacks', () => {
    const { read } = sampleWithChanges('zh-CN.md', [
      ['### goal two-again\n\n小店有两个 Pod\n', ''],
    ]);
    expect(formatProblems(readLesson(read, sample))).toEqual([
      `${sample}/zh-CN.md:5: "### goal two-again" is missing`,
    ]);
  });
});

describe('file encodings', () => {
  const text = textAt(`${sample}/zh-CN.md`);
  const wide = (swap: boolean, mark: string): Uint8Array => {
    const bytes = new Uint8Array(Buffer.from(mark + text, 'utf16le'));
    return swap ? new Uint8Array(Buffer.from(bytes).swap16()) : bytes;
  };
  const forms: Record<string, string | Uint8Array> = {
    'a byte order mark': `\ufeff${text}`,
    'UTF-16': wide(false, '\ufeff'),
    'big-endian UTF-16': wide(true, '\ufeff'),
    'Windows line endings': text.replaceAll('\n', '\r\n'),
    'Unicode spaces': text
      .replaceAll('## step ', '## step\u3000')
      .replaceAll('- two: ', '- two:\u00a0'),
    'invisible characters': text
      .replaceAll('goal two', 'goal \u200btwo')
      .replaceAll('Pod', 'P\u2060od'),
  };
  const { words } = readLesson(readSample, sample).value ?? {};
  it.each(Object.entries(forms))('reads a file with %s', (_name, content) => {
    const { value, problems } = readLesson(withFile('zh-CN.md', content), sample);
    expect(problems).toEqual([]);
    expect(value?.words).toEqual(words);
  });
  it('reports the line that is not Unicode', () => {
    const bytes = new Uint8Array([...Buffer.from('# A\n\n'), 0xc4, 0xe3, 0xba, 0xc3]);
    expect(formatProblems(readLesson(withFile('zh-CN.md', bytes), sample))[0]).toMatch(
      `${sample}/zh-CN.md:3: this line is in no Unicode`,
    );
  });
});

describe('YAML files imported as modules', () => {
  it('export the parsed lesson or course', async () => {
    const lessons = import.meta.glob('../fixtures/lessons/*/lesson.yaml', { import: 'default' });
    const { lesson, words, par } = readLesson(readSample, sample).value ?? {};
    expect(await lessons[`../fixtures/lessons/${sample}/lesson.yaml`]?.()).toEqual({
      lesson,
      words,
      par,
      outcomes: {},
      waits: { 'let-it-go': 60_000, 'take-it-back': 120_000 },
    });
    const courses = import.meta.glob('../fixtures/lessons/courses/*.yaml', { import: 'default' });
    expect(await courses['../fixtures/lessons/courses/sample.yaml']?.()).toEqual({
      id: 'sample',
      title: { en: 'A sample', zh: '样例' },
      lessons: [
        {
          id: sample,
          minutes: 3,
          title: { en: 'One Pod walks off', zh: '一个 Pod 离队' },
          about: {
            en: 'What makes a Pod one of a group is a word on it.',
            zh: '决定 Pod 属于谁的，是它身上的一个词。',
          },
        },
      ],
      demos: [],
      sandboxes: [],
    });
  });
  it("report a course's missing lesson", () => {
    const { problems } = readCourse(
      (path) => (path === `${sample}/lesson.yaml` ? undefined : readSample(path)),
      'sample',
    );
    expect(problems.map((problem) => formatProblem(problem))).toEqual([
      `courses/sample.yaml:3: unknown lesson "${sample}": no lesson.yaml has this id`,
    ]);
  });
});
