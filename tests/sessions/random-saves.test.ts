/**
 * A learner works in three terminals, and the session is saved at random moments. A later release must
 * open each save with the learner's objects and files. `SAVE_SEEDS=50` tries more seeds.
 */
import { afterEach, expect, test, vi } from 'vitest';
import { openEditors } from '../../src/host/terminals/editing.ts';
import { SeededRandom } from '../../src/kernel/index.ts';
import { HeadlessEngine } from '../../src/session/headless-engine.ts';
import { usersState } from '../../src/session/migration/saved-state.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';
import { worldByName } from '../../src/world/index.ts';
import { openInLaterRelease } from './recorded.ts';

afterEach(() => vi.restoreAllMocks());

const line = (terminal, text) => ({ type: 'line', terminal, text });

/** Yields the inputs of a visit to vim. `laptop` is the present machine. */
function* inVim(command, edit, laptop) {
  yield line('console', command);
  const [{ path, pid }] = openEditors(laptop());
  const request = { type: 'edited', machine: 'laptop', path, pid, keys: 'vim' };
  yield { ...request, action: 'write', text: edit(laptop().files.read(path) ?? '') };
  yield { ...request, action: 'quit', status: 0 };
}

const activities = {
  *ssh() {
    yield line('console-2', 'ssh control-plane');
    yield line('console-2', 'kubectl create namespace team');
    yield line('console-2', 'kubectl -n team create deployment api --image=httpd:2.4');
    yield line('console-2', 'kubectl delete configmap old');
  },
  *watch() {
    yield line('console-3', 'kubectl get pods -w');
  },
  *visitors() {
    yield { type: 'visitors', to: { kind: 'Service', namespace: 'default', name: 'web' }, rate: 2 };
  },
  *rollout(laptop) {
    yield* inVim('vim notes.txt', (text) => `${text}second\n`, laptop);
    yield* inVim(
      'KUBE_EDITOR=vim kubectl edit configmap colour',
      (text) => text.replace('blue', 'green'),
      laptop,
    );
    yield line('console', 'kubectl scale deployment web --replicas=3');
    yield line(
      'console',
      'kubectl set image deployment/web nginx=nginx:1.30; kubectl rollout status deployment/web',
    );
  },
};

/** Interleaves the activities, and saves after each input: while its command runs, or later. */
async function playAndSave(random, seed) {
  const isParallel = seed % 2 === 0;
  const harness = new DirectorHarness(isParallel ? 2 : 0);
  const { director } = harness;
  const play = (ms) => harness.playTo(harness.now + ms);
  await director.open({ world: 'three-nodes@1.37', seed });
  await director.setPace(1);
  await director.act(
    line(
      'console',
      'kubectl create deployment web --image=nginx:1.27 --replicas=2; kubectl expose deployment web --port=80; ' +
        'kubectl create configmap old; kubectl create configmap colour --from-literal=a=blue; echo first > notes.txt',
    ),
  );
  await harness.pass(8_000);
  expect(director.runner.host.isParallel).toBe(isParallel);
  // This pace stops between the events of one moment.
  if (!isParallel) await director.setPace('explain');
  const saves = [await director.export()];
  const laptop = () => director.runner.host.engine.machines.get('laptop');
  const open = Object.values(activities).map((activity) => activity(laptop));
  while (open.length > 0) {
    const index = random.below(open.length);
    const { done, value } = open[index].next();
    if (done) open.splice(index, 1);
    else {
      await director.act(value);
      await harness.pass(random.pick([0, 16, 50, 100, 400, 2_000]));
      saves.push(await director.export());
      await play(1_000);
    }
  }
  return saves;
}

/** Returns what the learner has, once the running commands have done their work. */
function workAfter(engine, { until }) {
  engine.advance(Math.max(engine.now, until + 3_000));
  const { objects, files } = usersState(engine);
  const lines = objects.map(({ kind, metadata, spec, data }) =>
    JSON.stringify([
      kind,
      metadata.name,
      spec?.replicas,
      spec?.template?.spec.containers[0].image,
      data,
    ]),
  );
  return { objects: lines.toSorted(), files };
}

const seeds = Array.from({ length: Number(process.env.SAVE_SEEDS ?? 2) }, (_, i) => i + 1);

test.each(seeds)('the saves of seed %i open with all their work', async (seed) => {
  const random = new SeededRandom(seed, 'saves');
  const saves = await playAndSave(random, seed);
  expect(saves.at(-1).record.mark.at).toBeGreaterThan(saves.at(-2).inputs.at(-1).at);
  for (const index of [1 + random.below(6), 7 + random.below(saves.length - 8), saves.length - 1]) {
    const saved = saves[index];
    const original = new HeadlessEngine({ ...saved, definition: worldByName(saved.world) });
    original.advance(saved.record.mark.at);
    expect(original.world.hash).toBe(saved.record.mark.hash);
    const expected = workAfter(original, saved);
    if (index === saves.length - 1)
      expect(JSON.stringify(expected)).toMatch(/green.*httpd.*,3,.*nginx:1\.30.*second/);

    // Up to 1.0.0, a session kept an earlier record while a terminal was busy.
    const stale = { ...saved, record: saves[random.below(index)].record };
    for (const session of [saved, stale]) {
      const { engine, differences } = openInLaterRelease(session);
      expect(differences).toEqual([]);
      expect(workAfter(engine, saved)).toEqual(expected);
    }

    // Other random numbers also change the timing, so a running command may be further or behind.
    const session = random.pick([saved, stale]);
    const { next } = SeededRandom.prototype;
    vi.spyOn(SeededRandom.prototype, 'next').mockImplementation(function () {
      return (next.call(this) ^ 0x2545f491) >>> 0;
    });
    expect(workAfter(openInLaterRelease(session).engine, saved)).toEqual(expected);
    vi.restoreAllMocks();
  }
});
