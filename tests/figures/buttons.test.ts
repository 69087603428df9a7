/** Presses the buttons of a figure on a real director. */
import { beforeEach, expect, test } from 'vitest';
import { messages } from '../../src/app/locales/en/figure.ts';
import { ButtonRunner } from '../../src/app/teaching/figure/button-runner.ts';
import { sessionAsShown } from '../../src/app/teaching/figure/link.ts';
import {
  keyOfSubject,
  resolveLookups,
  subjectOfKey,
} from '../../src/app/teaching/figure/lookups.ts';
import {
  nodeButtons,
  recentButtons,
  workloadButtons,
} from '../../src/app/teaching/figure/suggestions.ts';
import { applyUpdate, emptyModel } from '../../src/scene/model.ts';
import type { PodView } from '../../src/worker/protocol.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';
import { recordedFigure } from './recorded.ts';

const harness = new DirectorHarness();
const { director } = harness;
const model = emptyModel();
const runner = new ButtonRunner(model, (input) => void director.act(input));

async function play(ms: number): Promise<void> {
  const end = model.now + ms;
  do {
    await harness.pass(16);
    for (const update of harness.updates.splice(0)) {
      applyUpdate(model, update);
      for (const text of update.terminals) runner.take(text);
    }
  } while (ms > 0 && model.now < end);
}

/** Runs an action to its end, and returns the last line that it showed. */
async function press(action: string): Promise<string> {
  let [line, isOver] = ['', false];
  const ended = runner.run(action, (shown) => (line = shown));
  void ended.catch(() => undefined).then(() => (isOver = true));
  while (!isOver) await play(0);
  await ended;
  return line;
}

const podsIn = (namespace: string): PodView[] =>
  [...model.pods.values()].filter((pod) => pod.namespace === namespace);

beforeEach(async () => {
  runner.reset();
  await director.setPace(60);
  await director.open({ session: recordedFigure.session });
  await play(0);
});

test('the recorded link opens its cluster, and its buttons work', async () => {
  expect(await director.differences()).toEqual([]);
  expect(podsIn('default').map(({ look }) => look)).toEqual(['ready', 'ready', 'ready']);
  for (const { action } of recordedFigure.buttons) await press(action);
  await play(2_000);
  expect(resolveLookups('{replicas+0:web}', model)).toBe('4');
  expect(model.machines.get('worker-1')?.isOn).toBe(false);
});

test('each ready button works three times, also in another namespace', async () => {
  await press('kubectl delete deployment web; kubectl create ns shop');
  await press('kubectl create deployment cart -n shop --image=nginx:1.30 --replicas=2');
  await play(20_000);
  const buttons = workloadButtons(model, messages.suggestions);
  expect(buttons).toHaveLength(5);
  const state = (): string =>
    podsIn('shop')
      .map(({ name, containers }) => `${name} ${containers[0]?.restarts}`)
      .join();
  for (const { action } of buttons.flatMap((each) => [each, each, each])) {
    const before = state();
    await press(action);
    await play(action.startsWith('kill') ? 40_000 : 10_000);
    expect(state(), action).not.toBe(before);
  }
  for (const { action } of nodeButtons(model, messages.suggestions).slice(0, 4))
    for (let i = 0; i < 3; i += 1) await press(action);
});

test('quick presses delete different Pods', async () => {
  const before = podsIn('default');
  await Promise.all(before.map(() => press('kubectl delete pod {pod:web}')));
  expect(before.filter(({ uid }) => model.pods.has(uid))).toEqual([]);
});

test('a recent command and a diagram find the successor of a deleted Pod', async () => {
  const { name, uid } = podsIn('default')[0] as PodView;
  const subject = subjectOfKey(uid, model);
  for (const line of [`kubectl delete pod ${name}`, 'kubectl get pods', 'kubectl create ns once'])
    await press(line);
  expect(recentButtons(await director.export(), model).map(({ action }) => action)).toEqual([
    'kubectl delete pod {pod:web}',
    'kubectl scale deployment web --replicas=3',
  ]);
  expect(model.pods.get(keyOfSubject(subject, model) ?? '')?.name).toMatch(/^web-/);
});

test('a failed action gives its reason, and the next one works', async () => {
  for (const [action, reason, message] of [
    ['kubectl get pod nope', 'output', 'Error from server (NotFound): pods "nope" not found'],
    ['false', 'status', '1'],
    ['echo "open', 'incomplete', ''],
    ['kubectl delete pod {pod:db}', 'noPod', 'db'],
    ['echo {replicas+1:db}', 'noWorkload', 'db'],
    ['power-off worker-9', 'noMachine', 'worker-9'],
    ['stop-unit worker-1 kublet', 'faultForm', 'ssh worker-1 sudo systemctl stop kublet'],
    ['power-off', 'faultForm', 'power-off MACHINE'],
    ['kill-container {pod:web} redis', 'notRunning', 'redis'],
  ] as const) {
    await expect(press(action), action).rejects.toMatchObject({ reason, message });
    expect(await press('printf fine')).toBe('fine');
  }
});

test('a press says so if commands block all terminals', async () => {
  for (let i = 0; i < 4; i += 1) void runner.run('sleep 1000', () => undefined);
  await expect(press('true')).rejects.toMatchObject({ reason: 'busy' });
});

test('a figure that is made in the past has no later inputs', async () => {
  const [at, pods] = [model.now, podsIn('default')];
  await play(1_000);
  await press('kubectl delete deployment web');
  await director.seek(at);
  await director.open({ session: sessionAsShown(await director.export()) });
  await play(10_000);
  expect(podsIn('default')).toEqual(pods);
});
