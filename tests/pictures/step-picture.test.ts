/** What the query adds to any form: targets, marks, outlines and the strip. */
import { describe, expect, it } from 'vitest';
import { foldArrangement } from '../../src/lib/picture/fold.ts';
import { messages } from '../../src/app/locales/en/picture-words.ts';
import { HelpedLearner } from '../../src/cli/lesson/messages/helped-learner.ts';
import type { LessonSource } from '../../src/lesson/read/index.ts';
import { queryPicture } from '../../src/views/pictures/query.ts';
import { printPicture } from '../../src/views/pictures/testing.ts';
import { smallLesson } from '../lessons/small-lesson.ts';

const goals = "goals: [{id: g, cel: 'false'}]";

function open(steps: readonly string[], keys: Record<string, string>) {
  const source = smallLesson(steps, keys);
  expect(source.causes).toEqual([]);
  const learner = new HelpedLearner(source as unknown as LessonSource);
  learner.setUp();
  /** Runs commands, and returns the picture as text. */
  async function after(...commands: string[]): Promise<string> {
    for (const command of commands) learner.do({ command, place: { file: '', line: 1 } });
    learner.wait(8_000);
    const view = await queryPicture(learner.observed, {});
    return view ? printPicture(view.picture, messages) : 'no picture';
  }
  return { learner, after };
}

describe('in one cluster', () => {
  const web = 'subject: {of: deploy/web, fields: [spec.replicas]}';
  const { learner, after } = open(
    [
      `${web}, ${goals}`,
      'questions: [{id: q, options: [a, b], answer: a}]',
      `${web}, goals: [{id: g, cel: 'false', outline: [cm/settings, secret]}]`,
      `${web}, ${goals}, setup: {run: [kubectl scale deploy web --replicas=1, kubectl create cm given]}`,
      `subject: {of: ['{one}', cm/settings -n shop], fields: [], laterFields: [image]}, ${goals},
        predict: {id: p, done: 'one == null', options: {a: 'true', b: 'false'}, pick: {a: '{one}', b: machine/laptop}}`,
      `diagnosis: on-request, goals: [{id: g, cel: '"new" in po'}]`,
    ],
    {
      setup: `{run: [kubectl run solo --image=nginx, kubectl create deploy web --image=nginx], until: 'isReady(deploy["web"])'}`,
      names: `{one: 'pods.filter(p, p.metadata.name == "solo")'}`,
    },
  );

  it('keeps the marks after commands that change nothing, and during questions', async () => {
    learner.begin('s0');
    expect(await after()).toMatchInlineSnapshot(`"Deployment web, replicas 1"`);
    const marked = await after('kubectl scale deploy web --replicas=2');
    expect(marked).toMatchInlineSnapshot(`
      "Deployment web, replicas (was 1) → 2
      1. kubectl scale changed replicas of Deployment web."
    `);
    expect(
      await after('kubectl scale deploy wbe --replicas=3', 'kubctl', 'echo a > a', 'curl worker-1'),
    ).toBe(marked);
    learner.begin('s1');
    expect(await after()).toBe(marked);
  });

  it('draws outlines, and whatever else the learner creates', async () => {
    learner.begin('s2');
    expect(await after('kubectl create ns shop', 'kubectl create deploy web -n shop --image=ngnix'))
      .toMatchInlineSnapshot(`
      "Deployment web, replicas 2
      ConfigMap settings, not created yet
      Secret, not created yet
      also created
      Deployment web -n shop ErrImagePull
      Namespace shop"
    `);
    expect(await after('kubectl create cm settings', 'kubectl create secret generic any'))
      .toMatchInlineSnapshot(`
      "Deployment web, replicas 2
      also created
      Deployment web -n shop ImagePullBackOff
      Secret any
      ConfigMap settings
      Namespace shop"
    `);
  });

  it("marks nothing of a setup, and folds only the lesson's own objects", async () => {
    learner.begin('s3');
    expect(await after()).toMatchInlineSnapshot(`
      "Deployment web, replicas 1
      also created
      Deployment web -n shop ErrImagePull
      Secret any
      Namespace shop"
    `);
  });

  it('keeps only the failing objects of earlier steps if room is short', async () => {
    const { picture } = await queryPicture(learner.observed, {});
    const smallest = JSON.stringify(foldArrangement(picture, 'low'));
    expect(smallest).toContain('-n shop');
    expect(smallest).not.toMatch(/"more"|"Secret"/);
  });

  it('keeps the deleted object of a name, and adds the later fields', async () => {
    learner.begin('s4');
    const uid = learner.state.find('Pod', 'solo', 'default')?.metadata.uid;
    expect(learner.view.prediction?.picks).toEqual({ a: [uid], b: ['machine/laptop'] });
    expect(await after('kubectl delete deploy web -n shop', 'kubectl delete secret any'))
      .toMatchInlineSnapshot(`
      "Pod solo, Running
      also created
      Namespace shop"
    `);
    expect(await after('kubectl delete pod solo', 'kubectl create cm settings -n shop'))
      .toMatchInlineSnapshot(`
      "Pod solo, namespace default, image nginx, deleted
      ConfigMap settings new, namespace shop
      also created
      Namespace shop
      1. ConfigMap settings was created."
    `);
  });

  it('shows the whole cluster if the goals give nothing to draw', () => {
    learner.begin('s5');
    expect(learner.view.subject).toEqual({ show: 'nodes' });
  });
});

it('tells the objects of two clusters apart', async () => {
  const { learner, after } = open(
    [`subject: {of: cm/a --cluster member2, fields: [data]}, ${goals}`],
    { world: '{name: two-clusters, seed: 1}' },
  );
  learner.wait(learner.observed.definition.openAt - learner.now);
  learner.begin('s0');
  const create = (cluster: string): string =>
    `kubectl create cm a --from-literal=in=${cluster} --context ${cluster}`;
  expect(await after(create('member1'), create('member2'))).toMatchInlineSnapshot(`
    "ConfigMap a new, in member2
    also created
    ConfigMap a member1
    1. ConfigMap a was created."
  `);
});
