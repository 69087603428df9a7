/** Tests the comparisons as goals: in a running cluster, in explanations, and in `lesson check`. */
import { expect, test } from 'vitest';
import { ClusterState } from '../../../../trace/cluster-state.ts';
import { checkExpressions } from '../../../check/expressions.ts';
import { Learner } from '../../../check/learner.ts';
import type { Lesson } from '../../../lesson.ts';
import { Problems } from '../../../read/index.ts';
import { examine } from '../../finding/examine.ts';
import { PartCompiler } from '../../finding/frame.ts';
import { LessonScope } from '../../scope.ts';

const lessonOf = (calls: Readonly<Record<string, string>>): Lesson => ({
  id: 'access',
  minutes: 1,
  world: { name: 'three-nodes', seed: 1 },
  setup: { apply: [], run: [] },
  names: {},
  steps: [
    {
      id: 'step',
      goals: Object.entries(calls).map(([id, call]) => ({ id, cel: `${call} == []` })),
      hints: [],
    },
  ],
});
const scope = new LessonScope([]);
const inEmptyCluster = (): object => ({
  cluster: () => new ClusterState(),
  start: () => new ClusterState(),
});

test('goals follow the changes in a cluster', () => {
  const learner = new Learner(
    lessonOf({
      account: 'extraPermissions("system:serviceaccount:default:app", [])',
      reads:
        'extraPermissions("system:serviceaccount:default:app", ["get,list,watch * in default"])',
      others: 'gainedPermissionsExcept(["system:serviceaccount:default:app"])',
      routes: 'missingRoutes("ingress/web in default", ["a.io/*=web:80"])',
    }),
  );
  expect(learner.setUp()).toBe(true);
  learner.begin('step');
  const missedAfter = (command: string): readonly string[] => {
    learner.click(`kubectl create ${command}`);
    learner.settle(3000);
    return learner.checkpoint(command).missed;
  };
  expect(missedAfter('serviceaccount app')).toEqual(['routes']);
  expect(missedAfter('rolebinding a --clusterrole=view --serviceaccount=default:app')).toEqual([
    'account',
    'routes',
  ]);
  expect(missedAfter("ingress web --rule='a.io/*=web:80'")).toEqual(['account']);
  expect(missedAfter('rolebinding b --clusterrole=edit --group=system:authenticated')).toEqual([
    'account',
    'reads',
    'others',
  ]);
});

test('a missed goal names the differences', () => {
  const goal = 'missingPermissions("jane", ["get pods in shop"]) == []';
  const actual = 'get pods in shop';
  expect(examine(goal, new PartCompiler(), inEmptyCluster)).toMatchObject({
    subject: { comparison: 'missingPermissions', name: 'jane' },
    actual,
  });
});

test.each([
  ['extraPermissions("system:serviceaccount:app", [])', 'NAMESPACE:NAME'],
  ['extraPermissions("jane", ["get, list pods"])', 'VERBS RESOURCES'],
  ['forbiddenPermissions("jane", ["get secret"])', 'unknown resource "secret"'],
  ['forbiddenPermissions("jane", ["read secrets"])', 'unknown verb "read"'],
  ['forbiddenPermissions("jane", ["list pods/log"])', 'does not apply'],
  ['missingPermissions("jane", ["get nodes in shop"])', 'has no namespace'],
  ['extraPermissions("jane", [], "other")', 'unknown cluster'],
  ['missingTraffic("app=web", "to", [])', 'in NAMESPACE'],
  ['missingTraffic("pods in shop", "out", [])', '"to" for egress'],
  ['missingTraffic("pods in shop", "to", ["any on 70000"])', 'invalid port'],
  ['missingTraffic("pods in shop", "to", ["10.0.0/8"])', 'invalid CIDR'],
  ['extraRoutes("service/web in shop", [])', 'kinds: ingress'],
  ['extraRoutes("ingressclass/nginx", ["a.io/=a:80 10%"])', '100%'],
])('%s is reported, and does not pass', (call, message) => {
  const problems = new Problems();
  const places = new Map([['step/goal/call', { file: 'lesson.yaml', line: 1 }]]);
  checkExpressions({ lesson: lessonOf({ call }), places }, problems);
  expect(problems.found.map(({ cause }) => cause)).toEqual([expect.stringContaining(message)]);
  expect(scope.compile(`${call} == []`).value(inEmptyCluster)).not.toBe(true);
});
