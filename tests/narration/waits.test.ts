/** A countdown ends when its cause does, and runs again in the past. */
import { expect, test } from 'vitest';
import { applyUpdate, emptyModel } from '../../src/scene/model.ts';
import { observedPlayer } from '../../src/views/diagnosis/testing.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';

const run = `kubectl cordon worker-2; kubectl run web --image=nginx:1.27`;
const lost = [`${run}; sleep 8`, '!power-off worker-1', 'sleep 70'];
const silent = ['!power-off worker-1', 'sleep 18'];
const crashing = [`${run} -- false; sleep 55`];
const tolerate = `kubectl patch pod web --type=json -p '[{"op":"remove","path":"/spec/tolerations/1/tolerationSeconds"}]'`;

test.each([
  ['evicting', 'the node recovers', lost, ['!power-on worker-1', 'sleep 25']],
  ['evicting', 'the Node is deleted', lost, ['kubectl delete node worker-1']],
  ['evicting', 'the Pod is deleted', lost, ['kubectl delete pod web --wait=false']],
  ['evicting', 'the Pod tolerates the taint', lost, [tolerate]],
  ['silent', 'a heartbeat arrives', silent, ['!power-on worker-1', 'sleep 14']],
  ['silent', 'the Node is deleted', silent, ['kubectl delete node worker-1']],
  ['backing-off', 'the Pod is deleted', crashing, ['kubectl delete pod web']],
  ['backing-off', 'the image changes', crashing, ['kubectl set image pod web web=nginx:1.28']],
  ['backing-off', 'the node is powered off', crashing, ['!power-off worker-1']],
  ['pulling', 'the node is powered off', [`${run}; sleep 1`], ['!power-off worker-1']],
  [
    'powered-on',
    'the node is powered off',
    ['!power-off worker-1', '!power-on worker-1'],
    ['!power-off worker-1'],
  ],
])('the wait of "%s" ends when %s', (did, _, cause, end) => {
  const { player, world } = observedPlayer();
  const model = emptyModel();
  function play(steps: readonly string[]): void {
    for (const step of steps) {
      if (step.startsWith('!')) player.fault(step.slice(1));
      else player.command('console', step, 100_000);
      player.advance(100);
    }
    applyUpdate(model, world.observer.update(world.now, false));
  }
  play(cause);
  const { id, dueAt = 0, isCutShort } = model.story.findLast((each) => each.did === did)!;
  expect(isCutShort).toBe(false);
  play(end);
  expect(world.now).toBeLessThan(dueAt);
  expect(model.story.find((each) => each.id === id)?.dueAt).toBeLessThanOrEqual(world.now);
  const rings = [...model.pods.values()].flatMap(({ containers }) => containers);
  expect(rings.filter(({ wait }) => wait && Math.abs(wait.until - dueAt) < 1_000)).toEqual([]);
});

test('a wait that was cut short runs again after a rewind', async () => {
  const harness = new DirectorHarness();
  const { director } = harness;
  async function shown() {
    await harness.pass(400);
    return harness.updates
      .reduce(applyUpdate, emptyModel())
      .story.findLast(({ did }) => did === 'backing-off');
  }
  await director.setPace(1, 0);
  await director.open({});
  await director.act({
    type: 'line',
    terminal: 'console',
    text: `${crashing[0]}; kubectl delete pod web`,
  });
  await director.setPace(1, 60_000);
  const ended = await shown();
  const { now } = harness;
  expect(ended?.isCutShort).toBe(true);
  await director.seek(ended!.dueAt! - 500);
  expect((await shown())?.dueAt).toBeGreaterThan(now);
  await director.seek(now);
  expect(await shown()).toEqual(ended);
});
