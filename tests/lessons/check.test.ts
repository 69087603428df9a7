/** The problems that `lesson check` finds in faulty lessons. */
import { describe, expect, it } from 'vitest';
import { checkLesson } from '../../src/lesson/check/check.ts';
import { Findings } from '../../src/lesson/check/findings.ts';
import { playLesson } from '../../src/lesson/check/play.ts';
import { type Problem, formatProblem, readLesson } from '../../src/lesson/read/index.ts';
import {
  sampleWithChanges,
  type Changes,
  readSample,
  sample,
  textAt,
  withFile,
} from './fixture.ts';
import { allGates, quickGates } from './check-options.ts';

const formatProblems = (problems: readonly Problem[]): string[] =>
  problems.map((problem) => formatProblem(problem).replace(`${sample}/`, ''));

it('reports no problems in a valid lesson', { timeout: 600_000 }, () => {
  // gates.test.ts covers mutants.
  expect(checkLesson(readSample, sample, quickGates)).toEqual({
    problems: [],
    solutions: 2,
    rejects: 3,
  });
});

const free = "'pods.filter(p, size(p.metadata.ownerReferences) > 0)'";
const invalidEdits: readonly (readonly [string, string, string, string])[] = [
  ['lesson.yaml', 'nodes-1', 'two-nodes', 'unknown world "two-nodes"'],
  [
    'lesson.yaml',
    'nodes-1',
    'nodes-1, version: 1.32.0',
    'Kubarium does not simulate Kubernetes 1.32.0; available: 1.33, 1.34',
  ],
  [
    'lesson.yaml',
    "two: 'size(pods) == 2'",
    "two: 'size(pod) == 2'",
    'unknown variable "pod" (did you mean "po',
  ],
  ['lesson.yaml', "two: 'size(pods) == 2'", "two: 'size(pods) == '", 'Syntax error: '],
  [
    'lesson.yaml',
    "two: 'size(pods) == 2'",
    "two: 'size(pods)'",
    'this expression must return true or false, but its type is int',
  ],
  [
    'lesson.yaml',
    "always: 'deploy",
    "always: 'size(typed) > 0 || deploy",
    '"typed" is not available here: only hints',
  ],
  [
    'lesson.yaml',
    "until: 'deploy",
    "until: 'start.deploy",
    '"start" is not available here: no step has',
  ],
  [
    'lesson.yaml',
    free,
    "'walker'",
    '"walker" is not available here: a name can only use the names above it',
  ],
  [
    'lesson.yaml',
    "when: 'size(pods)",
    'when: \'machines["wroker-1"].isOn || size(pods)',
    'unknown machine "wroker-1" (did you mean "worker-1"?)',
  ],
  [
    'lesson.yaml',
    "when: 'size(pods)",
    'when: \'machines["worker-1"].atBoot.hasSwop || size(pods)',
    'unknown field "hasSwop" (did you mean "hasSwap"?)',
  ],
  [
    'lesson.yaml',
    's.metadata.uid == p',
    's.metadata.uuid == p',
    'unknown field "uuid" (did you mean "uid"?)',
  ],
  // The type of a CRD is recursive.
  [
    'lesson.yaml',
    "two: 'size(pods) == 2'",
    `two: 'customresourcedefinitions.exists(d, d.spec.scopes == "Cluster")'`,
    'unknown field "scopes" (did you mean "scope"?)',
  ],
  [
    'lesson.yaml',
    'kind: Deployment',
    'kind: Deploymnet',
    'unknown kind "Deploymnet" (did you mean "Deployment"?)',
  ],
  [
    'lesson.yaml',
    'readyReplicas: 2',
    'readyReplica: 2',
    'Deployment.status has no field "readyReplica" (did you mean "readyReplicas"?)',
  ],
  [
    'zh-CN.md',
    '## step let-it-go\n\n两个',
    '## step let-it-go\n\n```\nls\n```\n\n两个',
    'the commands differ from en.md',
  ],
  [
    'en.md',
    '## step let-it-go\n\nTwo',
    `## step let-it-go\n\n${'word '.repeat(100)}Two`,
    '140 words before the first action; the limit is 120',
  ],
  [
    'zh-CN.md',
    '## step let-it-go\n\n两',
    `## step let-it-go\n\n${'词'.repeat(180)}两`,
    '227 characters before the first',
  ],
];

describe('before playing, the checker reports', () => {
  it.each(invalidEdits)('an error in %s (case %#)', (file, old, by, cause) => {
    const { read, lines } = sampleWithChanges(file, [[old, by]]);
    const messages = formatProblems(checkLesson(read, sample, allGates).problems);
    expect(messages).toEqual([expect.stringContaining(`${file}:${lines[0]}: ${cause}`)]);
  });
  it('a lesson id that a challenge already uses', () => {
    const read = (path: string) =>
      path === `challenges/${sample}.yaml` ? new Uint8Array() : readSample(path);
    expect(formatProblems(checkLesson(read, sample, allGates).problems)).toEqual([
      expect.stringContaining('this lesson would hide it'),
    ]);
  });
  it('too few solutions and wrong attempts', () => {
    const text = textAt(`${sample}/lesson.yaml`);
    const few = text
      .replace(/ {2}by-patch:\n.*\n.*\n/, '')
      .replace(/ {2}removed-everything:\n.*\n/, '');
    expect(
      formatProblems(checkLesson(withFile('lesson.yaml', few), sample, allGates).problems),
    ).toEqual([
      'lesson.yaml:35: a lesson needs 2 solutions, this one has 1',
      'lesson.yaml:39: a lesson needs 3 rejects, this one has 2',
    ]);
  });
});

interface AttemptNames {
  readonly solutions?: readonly string[];
  readonly rejects?: readonly string[];
}

/** Plays some attempts of a changed sample lesson, and returns the problems found. */
function play(
  changes: Changes,
  { solutions, rejects }: AttemptNames = {},
  file = 'lesson.yaml',
): string[] {
  const { value, problems: mistakes } = readLesson(sampleWithChanges(file, changes).read, sample);
  if (value === undefined) throw new Error(formatProblems(mistakes).join('\n'));
  const { proofs } = value;
  const findings = new Findings();
  const some = {
    ...proofs,
    solutions: only(proofs.solutions, solutions),
    rejects: only(proofs.rejects, rejects),
  };
  playLesson({ ...value, proofs: some }, findings, quickGates);
  return formatProblems(findings.found);
}

const only = <Way>(
  ways: Readonly<Record<string, Way>>,
  names: readonly string[] = Object.keys(ways),
) => Object.fromEntries(Object.entries(ways).filter(([name]) => names.includes(name)));

const labelsDiffer = 'deploy["shop"].metadata.labels != start.deploy["shop"].metadata.labels';

describe('while playing, the checker reports', { timeout: 600_000 }, () => {
  it('solutions that fail and wrong attempts that succeed', () => {
    const messages = play([
      ["two: 'size(pods) == 2'", "two: 'size(pods) >= 2'"],
      [labelsDiffer, 'size(pods) == 2'],
      ['kubectl delete pod {walker}', 'kubectl get pod {walker} -o jsonpath={.kind}'],
      ['fails: [it-runs-alone], hint: deleted-it', 'fails: [two-again], hint: deleted-it'],
      ["'kubectl delete deploy shop', 'kubectl delete pod --all'", "'kubectl delete pod {walker}'"],
    ]);
    expect(messages).toEqual([
      'lesson.yaml:26: hint "wrong-labels" is triggered by solution "by-label"',
      'lesson.yaml:14: two options of "how-many" become true: "two" and "three"',
      'lesson.yaml:26: hint "wrong-labels" is triggered by solution "by-patch"',
      'lesson.yaml:41: solution "by-patch" does not solve "take-it-back": not met: nobody-alone; last output: Pod',
      expect.stringMatching(
        /^lesson.yaml:44: reject "deleted-it" fails it-runs-alone, not two-again; last output: pod "shop-\w+-\w+" deleted$/,
      ),
      'lesson.yaml:48: reject "removed-everything" solves step "take-it-back"',
    ]);
  });

  it('actions that cannot run and hints that do not appear', () => {
    const messages = play(
      [
        ['kubectl delete pod {shop}', 'kubectl delete pod {walker}'],
        ['kubectl label deploy shop app=free', 'kubectl get pods -w'],
        ["when: 'size(pods) == 0'", "when: 'size(pods) > 5'"],
      ],
      { solutions: ['by-label'] },
    );
    expect(messages).toEqual([
      'lesson.yaml:44: {walker} matches no object at this point',
      'lesson.yaml:46: this command does not exit: add `# ^C after 10s` after it',
      'lesson.yaml:48: reject "removed-everything" does not trigger hint "all-gone"',
    ]);
  });

  it('commands in the text that fail in their step', () => {
    const messages = play(
      [
        ['kubectl label pod {shop} app=free --overwrite', 'kubctl get pods'],
        [
          'What do the others say?',
          'Ask:\n\n```\nkubectl get pods -w\nkubectl label pod shop app=x\n```',
        ],
        ['Now there is no shop.', 'Again:\n\n```\nkubectl apply -f shop.yaml\n```'],
      ],
      { solutions: ['by-label'], rejects: ['removed-everything'] },
      'en.md',
    );
    expect(messages).toEqual([
      'en.md:65: `kubectl apply -f shop.yaml` prints: error: the path "shop.yaml" does not exist',
      'en.md:5: `kubctl get pods` prints: -bash: kubctl: command not found',
      'en.md:56: `kubectl label pod shop app=x` prints: Error from server (NotFound): pods "shop" not found',
    ]);
  });

  it('a prediction whose answer depends on the solution', () => {
    const messages = play(
      [
        ["two: 'size(pods) == 2'", `two: '"app" in walker.metadata.labels'`],
        ["three: 'size(pods) == 3'", `three: '!("app" in walker.metadata.labels)'`],
      ],
      { rejects: [] },
    );
    expect(messages).toEqual([
      'lesson.yaml:14: the outcome of "how-many" is "three" in "by-patch", but "two" in the first solution',
    ]);
  });

  const first = { solutions: ['by-label'], rejects: [] };
  it.each<[string, Changes, string]>([
    [
      'a setup that does not end',
      [['readyReplicas == 2', 'readyReplicas == 3']],
      '7: this condition does not become true within 15 minutes; last output: deployment.apps/shop created',
    ],
    [
      'a step that is solved already',
      [["cel: 'pods.exists", "cel: 'size(pods) == 2 || pods.exists"]],
      '12: step "let-it-go" is already solved when it starts',
    ],
    [
      'a step that is solved by waiting',
      [
        ["cel: 'pods.exists", "cel: 'size(pods) < 9 || pods.exists"],
        ['deploy["shop"].status.readyReplicas == 2', 'size(deployments) == 1'],
      ],
      '12: step "let-it-go" is solved by waiting',
    ],
    [
      'a prediction whose answer does not come true',
      [['after: 10s', 'after: 10s\n      answer: two']],
      '14: the outcome of "how-many" is "three" in "by-label", but its answer is "two"',
    ],
    [
      'a prediction with no true option',
      [["three: 'size(pods) == 3'", "three: 'size(pods) == 4'"]],
      '14: no option of "how-many" becomes true in solution "by-label"',
    ],
    [
      'a prediction that closes before the learner can guess',
      [["done: 'size(pods", "done: 'size(pods) == 2 || size(pods"]],
      '15: this is already true when the step starts, so the learner cannot make a prediction',
    ],
    [
      'a prediction that never closes',
      [["done: 'size(pods", "done: 'size(pods) > 7 && size(pods"]],
      '15: "done" of prediction "how-many" does not become true in "by-label"',
    ],
  ])('%s', (_what, changes, messages) => {
    expect(play(changes, first)).toEqual([`lesson.yaml:${messages}`]);
  });
});
