/** How a step gets its subject. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { firstStepView } from '../../src/lesson/progress/first-step-view.ts';
import { smallLesson } from './small-lesson.ts';

const goals = "goals: [{id: g, cel: 'false'}]";
const predict = (pick: string): string =>
  `predict: {id: p, done: 'true', options: {yes: 'true', no: 'false'}, pick: ${pick}}`;

function stepOf(keys: string, lessonKeys?: Record<string, string>) {
  const { lesson, causes } = smallLesson([keys], lessonKeys);
  expect(causes).toEqual([]);
  return lesson.steps[0];
}

describe('a declared subject', () => {
  it.each([
    ['pane: application', 'subject: application'],
    [
      'diagram: {show: probes, of: deploy/web -n shop}',
      'subject: {show: probes, of: deploy/web -n shop}',
    ],
    ['reveal: [coredns]', 'subject: {show: nodes, reveal: [coredns]}'],
    ['pane: nodes, diagram: {show: probes}', 'subject: {show: nodes, diagram: {show: probes}}'],
  ])('%s is the same as %s', (old, subject) => {
    expect(stepOf(`${goals}, ${old}`)).toEqual(stepOf(`${goals}, ${subject}`));
  });

  it('offers probes in a tab beside another subject', () => {
    const { subject } =
      stepOf(`${goals}, subject: nodes, diagram: {show: probes, of: deploy/web}`) ?? {};
    expect(subject).toMatchObject({
      show: 'nodes',
      diagram: { show: 'over-time', of: 'deploy/web' },
    });
  });

  it('may be a former diagram, which is a form now', () => {
    const camera = "camera: [{cue: a, when: 'true', follow: deploy/web}]";
    const { subject } =
      stepOf(`${goals}, pane: diagram, diagram: {show: autoscaler}, ${camera}`) ?? {};
    expect(subject).toMatchObject({ show: 'picture', form: 'lanes', of: ['hpa'] });
  });

  it('takes the camera from a cue, and leaves its speed', () => {
    const { subject, camera } = stepOf(
      "goals: [{id: g, cel: 'size(pods) > 1'}], camera: [{cue: c, when: 'true', follow: deploy/web, speed: 3}]",
    );
    expect(subject).toEqual({
      show: 'nodes',
      focus: [{ cue: 'c', follow: 'deploy/web', view: 'near', highlight: [] }],
    });
    expect(camera).toEqual([{ id: 'c', when: 'true', speed: 3 }]);
  });

  it("may be the lesson's, and is known before the cluster is ready", () => {
    const { lesson } = smallLesson([goals], {
      subject: '{of: pods, beside: browser, numbers: []}',
    });
    expect(firstStepView(lesson)?.subject).toEqual({
      show: 'picture',
      form: 'objects',
      beside: 'browser',
      numbers: [],
    });
  });

  it.each([
    ['subject: none, pane: nodes', 'remove "pane"'],
    ['subject: {show: pods, of: pods}', 'did you mean "pod"'],
    ['subject: {show: pod}', 'subject needs "of"'],
    ['subject: {show: nodes, of: pods}', '"of" has no effect with "show: nodes"'],
    ['subject: {show: lanes, of: pods, before: later}', '"before" must name a step before'],
    ['subject: {show: probes, numbers: []}', '"numbers" has no effect'],
    [
      'subject: {show: statechart, of: pod/a}, diagram: {show: statechart, of: pod/b}',
      'already sets "diagram"',
    ],
    ['subject: {of: deplyo/web}', 'unknown kind "deplyo" (did you mean "deploy"?)'],
    ['subject: {of: shop/deploy/web}', 'is not a valid target'],
    ['subject: {of: pods -A}', 'only -n NAMESPACE'],
    ['subject: {of: nodes -n shop}', 'a Node has no namespace'],
    ['subject: {of: {one}}', 'put a name in quotes'],
    ["subject: {of: '{two}'}", 'unknown name {two}'],
    ['subject: {of: machine/worker-9}', 'has no machine "worker-9"'],
    ['subject: {of: pods --cluster east}', 'has no cluster "east"'],
    ['subject: {of: pods, fields: [imgae]}', 'unknown field "imgae"'],
    ['subject: {of: pods, fields: [image], laterFields: [image]}', 'already in "fields"'],
    ['subject: {of: pods, numbers: [created, created]}', 'only one number'],
    [
      "subject: {of: pods}, camera: [{cue: c, when: 'true', follow: pod/a}]",
      '"follow" moves the camera',
    ],
    [`subject: {of: pods}, ${predict('{maybe: pods}')}`, 'unknown option "maybe"'],
    [`subject: nodes, ${predict('{yes: pods}')}`, '"pick" needs a picture'],
  ])('%s is reported', (keys, cause) => {
    expect(smallLesson([`${goals}, ${keys}`]).causes).toEqual([expect.stringContaining(cause)]);
  });

  it('keeps an outline out of the goal that is frozen', () => {
    const { goalParts, lesson } = smallLesson([
      "subject: {of: pods}, goals: [{id: g, cel: 'false', outline: pod/a}]",
    ]);
    expect(lesson.steps[0].outlines).toEqual({ g: ['pod/a'] });
    expect(goalParts?.get('s0')?.[0][0].data()).toEqual({ id: 'g', cel: 'false' });
  });

  it('has valid examples in the manual', () => {
    for (const [page, id] of [
      ['SUBJECTS', 'scale'],
      ['FORMS', 'add-a-pod'],
    ]) {
      const text = readFileSync(`lessons/${page}.md`, 'utf8');
      const [, steps] = /^```yaml(.*?)^```/ms.exec(text) ?? [];
      expect(smallLesson([], { steps, solutions: `{first: {${id}: [ls]}}` }).causes).toEqual([]);
    }
    const recipes =
      readFileSync('docs/lesson-recipes.md', 'utf8').match(/(?<=\| `)\{(of|show):.*\}/g) ?? [];
    expect(recipes.map((subject) => stepOf(`${goals}, subject: ${subject}`).subject?.show)).toEqual(
      Array(6).fill('picture'),
    );
  });
});

describe('a subject from the goals', () => {
  function derived(condition: string, stepKeys = '', lessonKeys?: Record<string, string>): string {
    const { subject, outlines } = stepOf(`goals: [{id: g, ${condition}}], ${stepKeys}`, lessonKeys);
    if (subject?.show !== 'picture') return String(subject?.show);
    return `${subject.form} of ${subject.of.join()} [${subject.fields.join()}] outlines [${outlines?.['g']?.join() ?? ''}]`;
  }
  const image = `cel: 'podSpecOf(deploy["web"]).containers.all(c, c.image == "a") && size(pods) == 2'`;

  it.each([
    [
      'assert: {kind: ConfigMap, metadata: {name: a, namespace: shop}, data: {a.b: c}}',
      'objects of configmap/a -n shop [pods,data[a.b]] outlines [configmap/a -n shop]',
    ],
    [
      image,
      'objects of deployment/web [pods,spec.template.spec.containers.*.image] outlines [deployment/web]',
    ],
    [
      `cel: 'allDeployments.byName("shop", "a").spec.replicas == 3'`,
      'replicas of deployment/a -n shop [] outlines [deployment/a -n shop]',
    ],
    [`cel: '!("old" in po)'`, 'objects of pod/old [summary,pods] outlines []'],
    [
      `cel: 'one.metadata.labels["app"] == "a"'`,
      'objects of {one} [pods,metadata.labels.app] outlines []',
    ],
    [
      `cel: 'jobs.exists(j, j.metadata.name == "a" && isReady(j))'`,
      'objects of job/a [summary,pods] outlines [job/a]',
    ],
    [
      `cel: 'po["a"].status.containerStatuses[0].restartCount > 0'`,
      'pod of pod/a [restarts] outlines [pod/a]',
    ],
    [
      "traffic: {to: svc/web, success: '>0'}",
      'service of service/web [address,count] outlines [service/web]',
    ],
    [`cel: 'files["a"] == "b"'`, 'nodes'],
    [`cel: 'po["a"].spec.nodeName == "worker-1"'`, 'nodes'],
    [`cel: 'size(allPods) > 9'`, 'nodes'],
    [`cel: 'po["a" =='`, 'nodes'],
    [`answer: {type: number, cel: 'answer == size(pods)'}`, 'nodes'],
  ])('%s', (condition, expected) => expect(derived(condition)).toBe(expected));

  it('does not show where a fault is', () => {
    expect(derived(image, 'diagnosis: on-request')).toBe(
      'objects of deployment/web [pods] outlines []',
    );
    expect(derived(`cel: 'isReady(deploy["web"]) && "a" in cm'`, 'diagnosis: on-request')).toBe(
      'nodes',
    );
    expect(derived(image, '', { kind: 'challenge' })).toBe('nodes');
  });
});
