import { expect, it } from 'vitest';
import type { LessonView } from '../worker/protocol.ts';
import { buildGraph } from './application/build-graph.ts';
import { systemPods, threeMachines, update } from './fixtures/cluster.ts';
import { ENGLISH } from './fixtures/english.ts';
import { occupancyOf } from './machine-contents.ts';
import { applyUpdate, emptyModel, type SceneModel } from './model.ts';
import { podFaces } from './pod-face.ts';

const lesson: LessonView = { id: 'dns', steps: [], goals: [], hints: [], advice: [], names: {} };

const revealing = (...reveal: string[]): SceneModel =>
  applyUpdate(
    emptyModel(),
    update(0, {
      machines: threeMachines(),
      pods: systemPods(),
      lesson: { ...lesson, subject: { show: 'nodes', reveal } },
    }),
  );

function namedPods(model: SceneModel): string[] {
  const viewState = { expanded: new Set<string>(), messages: ENGLISH };
  const occupancy = occupancyOf(model, viewState, podFaces(model, new Map(), ''));
  return occupancy.shownOn('control-plane').map(({ name }) => name);
}

it('the node view names the revealed system Pods, and no others', () => {
  expect(namedPods(revealing('coredns', 'etc'))).toEqual([
    'coredns-674b8bbfcf-5kq2d',
    'coredns-674b8bbfcf-q8wzt',
  ]);
});

it('the application view draws them without the rest of their namespace', () => {
  const { sections } = buildGraph(revealing('etcd'), {
    diagnoses: [],
    allowsExtras: true,
    opened: new Set(),
  });
  expect(sections.map(({ namespace, nodes }) => [namespace, nodes.length])).toEqual([
    ['kube-system', 1],
  ]);
});

it('they stay revealed until the next step, which redraws the views', () => {
  const model = applyUpdate(revealing('coredns'), update(1, { reset: false }));
  expect(namedPods(model)).toHaveLength(2);
  const { version } = model;
  applyUpdate(model, update(2, { reset: false, lesson }));
  expect(namedPods(model)).toEqual([]);
  expect(model.version).toBe(version + 1);
});
