/** The help, the review and the mistakes in a class's results, and their export without names. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest';
import { descriptions } from '../../src/cli/descriptions.ts';
import { TaskJudge } from '../../src/lesson/exam/judge.ts';
import { describeHelp } from '../../src/lesson/results/describe-help.ts';
import { markOf } from '../../src/lesson/results/marks.ts';
import { struggleCsv } from '../../src/lesson/struggle/struggle-csv.ts';
import { byStruggle, strugglesOf } from '../../src/lesson/struggle/struggle.ts';
import { isSessionProblem, parseSession } from '../../src/session/session-file.ts';
import { reviewResult } from '../../src/worker/sessions/review-result.ts';
import { replayResult } from '../../src/worker/sessions/verify-result.ts';
import { readResult } from '../../tools/sessions/solved-results.ts';
import { handIn, lessonOf, solve } from './class-results.ts';
import { printedResults } from './printed-results.ts';

vi.setConfig({ testTimeout: 180_000 });

const folder = mkdtempSync(join(tmpdir(), 'kubarium-struggle-'));
afterEach(() => vi.restoreAllMocks());
afterAll(() => rmSync(folder, { recursive: true }));

function marked(session, file = 'a.json') {
  const { module } = lessonOf(session.lesson.id);
  const mark = markOf(session, module.lesson, replayResult(session, module.lesson, descriptions));
  return { module, row: { file, name: session.result.name, lesson: module.lesson.id, mark } };
}

const pod = 'your-first-pod';
const countsOf = ({ problems }) =>
  problems.map(({ problem, examples }) => `${examples.length} ${Object.values(problem).join(' ')}`);

it('counts each learner once in each step, and puts the hardest step first', () => {
  const unaided = { 'ask-for-one': {}, 'kill-the-program': {} };
  const wrong = { guess: 'a-server' };
  const ada = handIn(
    pod,
    'Ada',
    [
      [
        wrong,
        'kubectl auth can-i get pods --as=bo',
        'kubectl get pod x',
        'kubectl get pod y',
        solve,
      ],
      ['kubectl delete pod web', 'kubctl get pods'],
    ],
    unaided,
  );
  const bo = handIn(pod, 'Bo', [[wrong, solve], [solve]], {
    ...unaided,
    'kill-the-program': { hint: 2, show: 1 },
  });
  const cy = handIn(pod, 'Cy', [[{ guess: 'an-entry' }, 'kubectl get pod z', solve]]);
  const works = [ada, ada, bo, cy].map((each, i) => marked(each, `${i}.json`));
  const [{ learners, steps }] = strugglesOf(works);
  const [first, second, third] = steps;
  expect(learners).toBe(3);
  expect(first).toMatchObject({ reached: 3, solved: 3, helped: 0, unrecorded: 1, mistaken: 2 });
  expect(second).toMatchObject({ reached: 2, solved: 1, helped: 1, struggled: 2, mistaken: 1 });
  expect(third).toMatchObject({ reached: 0, problems: [] });
  expect(steps.toSorted(byStruggle)[0]).toBe(second);
  expect(countsOf(first)).toEqual(['2 command not-found kubectl get', '2 prediction a-server']);
  expect(countsOf(second)).toEqual([
    '1 command unknown-program ',
    '1 help hint',
    '1 help show',
    '1 hint deleted-the-pod',
    '1 missed program-died',
    '1 missed quiet-again',
  ]);
  // The replay opens after the error is printed, and before the next command.
  const [{ at, line }] = first.problems[0].examples;
  expect(line).toBe('kubectl get pod x');
  expect(ada.inputs.findLast((each) => each.at < at).input.text).toBe(line);
  expect(JSON.parse(JSON.stringify(works[0].row.mark.records))).toEqual(works[0].row.mark.records);
});

describe('the help in a mark', () => {
  const begin = (step, at) => ({ at, move: { do: 'begin', step } });
  const moves = [begin('ask-for-one', 1), begin('kill-the-program', 2)];
  const { lesson } = lessonOf(pod).module;

  it.each([
    [undefined, 'not recorded'],
    ['none', 'not recorded'],
    [{}, 'not recorded'],
    [{ 'ask-for-one': {}, 'kill-the-program': {} }, 'none'],
    [{ 'ask-for-one': {} }, 'kill-the-program: not recorded'],
    [{ 'ask-for-one': {}, 'kill-the-program': { show: 'no' } }, 'kill-the-program: not recorded'],
    [
      { 'ask-for-one': { show: 1, hint: 2 }, 'kill-the-program': {}, 'your-turn': { cause: 1 } },
      'ask-for-one: 2 hints, Show me; your-turn: Find the cause',
    ],
  ])('%j reads "%s"', (help, text) => {
    const session = { inputs: [], lesson: { id: pod, moves }, result: { help } };
    expect(describeHelp(markOf(session, lesson).help).join('; ')).toBe(text);
  });
});

describe('the review in a mark', () => {
  const incident = readResult('681b9d90/formats/incident.result');

  it('says that the stored incident of 1.1.0 does not last, and keeps its mark', async () => {
    const struggles = join(folder, 'struggles.csv');
    const options = { struggles };
    const { code, rows, csv } = await printedResults(folder, { 'a.json': incident }, options);
    expect(code).toBe(0);
    expect(rows[1]).toMatch(/1 of 1 .*review: does not last/);
    expect(csv[1]).toMatch(/,100,"yes",.*"not recorded","does not last"/);
    expect(readFileSync(struggles, 'utf8')).toContain('"Review",1,"not-lasting",,"does not last"');
  });

  it('keeps the mark if the review fails', async () => {
    vi.spyOn(TaskJudge.prototype, 'judge').mockImplementationOnce(() => {
      throw new Error('out of memory');
    });
    const { code, csv } = await printedResults(folder, { 'a.json': incident });
    expect(code).toBe(0);
    expect(csv[1]).toMatch(/,100,"yes",.*"failed or took too long"/);
  });

  const reviewOf = (session) =>
    reviewResult(session, marked(session).row.mark, lessonOf(session.lesson.id), descriptions);
  const limit = 'kubectl set resources deployment blog --limits=memory=64Mi';
  const unlimit = `kubectl patch deployment blog --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/resources"}]'`;

  it.each([
    ['side-effects', [unlimit, solve]],
    ['clean', [solve, unlimit]],
    ['clean', [unlimit, solve, limit]],
  ])(
    'reviews an assignment without its solution, and counts the better state: %s',
    (verdict, last) => {
      const session = handIn('run-a-web-server', 'Ada', [[limit, solve], last]);
      expect(reviewOf(session)).toMatchObject({ verdict, step: 'expose', hasSolution: false });
    },
  );

  it('does not review unsolved work', () => {
    expect(reviewOf(handIn(pod, 'Ada', [[solve]]))).toBeUndefined();
  });
});

describe('the export', () => {
  const secret = 'zq7secret';
  const untilAnswer = [[solve], [solve], [solve], [solve]];
  const files = [
    handIn(
      pod,
      `Ada ${secret}`,
      [
        [{ guess: 'a-server' }, secret, `kubectl ${secret}`, `kubectl run ${secret} --image=nginx`],
        [`kubectl logs ${secret}x`, `sudo ${secret} get`, `kubectl delete pod ${secret}`],
      ],
      { 'ask-for-one': { hint: 1 } },
    ),
    handIn(pod, secret, [...untilAnswer, [{ tell: 'which-variable', answer: secret }]]),
    handIn('run-a-web-server', secret, [
      [`kubectl create deployment web --image=${secret}`],
      [`kubectl expose deployment ${secret}`],
      [{ quiz: 'who-replaces', choice: ['service'] }],
    ]),
  ];

  function exported(file): string | undefined {
    const session = parseSession(JSON.stringify(file));
    if (isSessionProblem(session)) return undefined;
    const lessons = strugglesOf([marked(session, `${secret}.json`)]);
    return struggleCsv(lessons) + struggleCsv(lessons, 'zh');
  }

  it('names the lesson, its edition, the release and each problem, but nothing that was typed', () => {
    const text = files.map(exported).join('');
    expect(text).toMatch(
      /\r\n"your-first-pod","[^"]+",\d,"[^"]*\d\.\d+\.\d[^"]*",1,1,"ask-for-one"/,
    );
    for (const kind of ['Wrong prediction', 'Wrong quiz answer', 'Missed goal', 'Automatic hint'])
      expect(text).toContain(`"${kind}",1,`);
    expect(text).toContain('"Wrong answer to a goal",1,"which-variable"');
    expect(text).toContain('"kubectl logs: object not found"');
    expect(text).not.toContain(secret);
  });

  /** Replaces strings and adds keys, each with a probability. The lesson's id selects the lesson, so it stays. */
  function tamper(json: unknown, isHit: () => boolean): unknown {
    if (typeof json === 'string') return isHit() ? secret : json;
    if (Array.isArray(json)) return json.map((each) => tamper(each, isHit));
    if (typeof json !== 'object' || json === null) return json;
    const entries = Object.entries(json).map(([key, value]) => [
      key,
      ['id', 'do'].includes(key) ? value : tamper(value, isHit),
    ]);
    return Object.fromEntries(isHit() ? [...entries, [secret, entries[0]?.[1] ?? 1]] : entries);
  }

  it('has no text of a file whose moves and result were changed at random', () => {
    let state = 1;
    const random = (): number => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
    const texts = [0.1, 0.2, 0.3, 0.5, 1].flatMap((probability) =>
      files.map((file) => {
        const isHit = (): boolean => random() < probability;
        // The copies add moves with foreign ids, and leave the steps as they were.
        const moves = file.lesson.moves.flatMap((each) => [tamper(each, isHit), each]);
        const lesson = { ...file.lesson, moves };
        return exported({ ...file, lesson, result: tamper(file.result, isHit) }) ?? '';
      }),
    );
    expect(
      texts.filter((text) => /"(Failed command|Missed goal)"/.test(text)).length,
    ).toBeGreaterThan(10);
    expect(texts.join('')).not.toContain(secret);
  });
});
