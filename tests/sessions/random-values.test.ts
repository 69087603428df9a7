/** What an unrelated object, or a later release, must not change. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import importedRoles from '../../src/k8s/apiserver/bootstrap-roles.json' with { type: 'json' };
import { readPack } from '../../src/lesson/pack.ts';
import { HeadlessEngine } from '../../src/session/headless-engine.ts';
import { buildSavedState } from '../../src/session/migration/saved-state.ts';
import { Player } from '../../src/session/player.ts';
import { readSession } from '../../src/session/session-file.ts';
import { requestedTimeline } from '../../src/worker/playback/requested-timeline.ts';
import { defaultEpoch, worldByName } from '../../src/world/definition.ts';
import { readTranscript } from '../transcripts/files.ts';
import { playTranscript } from '../transcripts/play.ts';
import { comparable, openInLaterRelease, readRecorded } from './recorded.ts';

const start = (world) => new Player({ world, seed: 1, epoch: defaultEpoch });

const deploy = [
  'kubectl create deployment web --image=nginx --replicas=4 >/dev/null',
  'kubectl expose deployment web --port=80 --type=NodePort >/dev/null',
  'sleep 20',
  "kubectl get pods,services -l app=web -o jsonpath='{.items[*].metadata.name} {..nodeName} {..clusterIP} {..nodePort}'",
].join('; ');

/** What 1.1.0 printed for `deploy`. */
const printedBefore = {
  'three-nodes':
    'web-65d846d465-7l66z web-65d846d465-k7fxd web-65d846d465-svxv6 web-65d846d465-xm8ck web worker-2 worker-1 worker-2 worker-1 10.100.251.117 32653',
  'three-nodes@1.37':
    'web-5fc9f4bf66-4plr9 web-5fc9f4bf66-5lwh4 web-5fc9f4bf66-v8c8z web-5fc9f4bf66-xvkm2 web worker-1 worker-2 worker-2 worker-1 10.97.112.234 32257',
};

test("a learner's unrelated objects change no Pod's name or node, and no Service's address", () => {
  const busy = start('three-nodes@latest');
  const others = 'kubectl create namespace other; kubectl create service nodeport db --tcp=80';
  expect(busy.command('console', others)).toContain('service/db created');
  const printed = busy.command('console', deploy);
  expect(printed).toMatch(/^(web-\S+ ){4}web (worker-\d ){4}10\.\S+ 3\d+$/);
  expect(printed).toBe(start('three-nodes@latest').command('console', deploy));
});

describe('with one more default ClusterRole', () => {
  // Node loads the simulation in `vitest run`, and Vitest otherwise. Each has its own copy.
  const required = createRequire(import.meta.url)('../../src/k8s/apiserver/bootstrap-roles.json');
  const copies = new Set([importedRoles, required]);
  const apiVersion = 'rbac.authorization.k8s.io/v1';
  const role = { apiVersion, kind: 'ClusterRole', metadata: { name: 'unused' } };
  beforeAll(() => copies.forEach((roles) => roles.unshift(role)));
  afterAll(() => copies.forEach((roles) => roles.shift()));

  test('a world without a version has the names of 1.1.0', () => {
    const player = start('three-nodes');
    expect(player.command('console', deploy)).toBe(printedBefore['three-nodes']);
    expect(player.command('console', 'kubectl get clusterrole unused')).toMatch(/^unused /m);
  });

  test.each(['drain.txt', 'rollout.txt'])('%s prints the same', (name) => {
    expect(playTranscript(readTranscript(name))).toBe(readTranscript(name));
  });

  test('a session of 1.1.0 keeps the id that its JavaScript drew', () => {
    const { session, outcome, play } = readRecorded('681b9d90', 'express');
    const opened = openInLaterRelease(session);
    expect(opened.differences).toEqual([]);
    expect(comparable(play(opened.session), session)).toEqual(comparable(outcome, session));
  });
});

test("a teacher's pack of 1.1.0 starts with the names of 1.1.0, also after a reload", () => {
  const text = readFileSync(new URL('681b9d90/formats/pack.json', import.meta.url), 'utf8');
  const [{ lesson }] = readPack(text).lessons;
  const { timeline } = requestedTimeline({ lesson });
  const { world, seed, book } = readSession(timeline.session());
  const player = new Player({ world, seed, book, epoch: defaultEpoch });
  expect(player.command('console', deploy)).toBe(printedBefore['three-nodes@1.37']);
});

test("a record keeps a JavaScript program's random values, even if the world draws others", () => {
  const definition = worldByName('bare@latest');
  const script = 'for i in 1 2; do node -p "Math.random()" >> drawn; done';
  const inputs = [{ at: definition.openAt, input: { type: 'script', run: 1, script } }];
  function play(seed, book) {
    const engine = new HeadlessEngine({ definition, seed, epoch: defaultEpoch, inputs, book });
    engine.advance(definition.openAt + 5_000);
    const record = buildSavedState(engine, inputs, { at: engine.now, hash: '' });
    return { record, drawn: engine.machines.get('laptop').files.read('/home/learner/drawn') };
  }
  const { record, drawn } = play(1);
  expect(drawn).toMatch(/^(0\.\d+\n)(?!\1)0\.\d+\n$/);
  expect(play(2).drawn).not.toBe(drawn);
  expect(play(2, record.book).drawn).toBe(drawn);
});
