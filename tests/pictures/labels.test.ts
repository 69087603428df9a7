/** The tests share one world, and each continues where the last one ended. */
import { expect, test } from 'vitest';
import { messages as en } from '../../src/app/locales/en/picture-words.ts';
import { messages as zh } from '../../src/app/locales/zh/picture-words.ts';
import { flawsOf } from '../../src/lib/picture/flaws.ts';
import { layOutPicture } from '../../src/lib/picture/layout.ts';
import { pictureRooms } from '../../src/lib/picture/rooms.ts';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';
import { queryPicture } from '../../src/views/pictures/query.ts';
import { printPicture } from '../../src/views/pictures/testing.ts';

const harness = new DiagramHarness();

async function closeUp(target: string, hidesCauses = false): Promise<string> {
  const view = await queryPicture(harness.engine, {
    of: harness.keyOf(target),
    form: 'labels',
    hidesCauses,
  });
  if (view?.form !== 'labels') return 'does not apply';
  for (const room of Object.values(pictureRooms))
    for (const words of [en, zh])
      expect
        .soft(flawsOf(view.picture, layOutPicture(view.picture, room, words)), `${room.width} px`)
        .toEqual([]);
  return printPicture(view.picture, en);
}

test('a selector without Pods says so, and a Service without a selector has no close-up', async () => {
  harness.run('kubectl create service clusterip shop --tcp=80');
  expect(await closeUp('Service/shop')).toContain('no Pods');
  expect(await closeUp('Service/kubernetes')).toBe('does not apply');
});

test('a changed selector is compared with each Pod, condition by condition', async () => {
  harness.run(
    'kubectl run a --image=nginx -l app=web,env=prod',
    'kubectl run b --image=nginx -l app=web,env=test',
    'kubectl run c --image=nginx -l ap=web',
    'sleep 30',
    'kubectl set selector service shop app=web,env=prod',
  );
  expect(await closeUp('Service/shop')).toMatchInlineSnapshot(`
    "Service shop selector (was app=shop) app=web and env=prod, selects 1 of 3
    Pod a, app=web ✓, env=prod ✓, selected
    Pod b, app=web ✓, env=test ✗, not selected
    Pod c, no app label ✗, no env label ✗, ap=web, not selected
    Service shop selector (was app=shop) app=web and env=prod → Pod a
    Service shop selector (was app=shop) app=web and env=prod does not reach Pod b
    Service shop selector (was app=shop) app=web and env=prod does not reach Pod c
    1. The selector is now app=web,env=prod.
    2. The selector matches 1 of 3 Pods."
  `);
});

test('no mismatch is marked while the learner looks for the cause', async () => {
  const picture = await closeUp('Service/shop', true);
  expect(picture).toContain('env=test');
  expect(picture).not.toMatch(/✗|no app label|does not reach/);
});

test('a relabelled Pod is compared with the Service that it left', async () => {
  harness.run('kubectl label pod a env=debug --overwrite');
  const picture = await closeUp('Pod/a');
  expect(picture).toMatch(/^Service shop .* selects 0 of 3/);
  expect(picture).toContain('(was env=prod), env=debug ✗');
  expect(picture.match(/not selected, still runs/g)).toHaveLength(1);
});

test('the last valid selector that was typed for Pods is used', async () => {
  harness.run(
    "kubectl get po -l 'env in (test,debug),!constructor'",
    'kubectl get nodes -l a=b',
    "kubectl get pods -l 'a in'",
  );
  expect(await closeUp('Pod/a')).toMatch(/^kubectl get -l .* selects 2 of 3/);
});

test('expressions and empty selectors are understood', async () => {
  const policy = (selector: string): void =>
    harness.apply(
      `{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "p"}, "spec": {"podSelector": ${selector}}}`,
    );
  policy('{}');
  expect(await closeUp('NetworkPolicy/p')).toContain('selector every Pod, selects 3 of 3');
  policy('{"matchExpressions": [{"key": "env", "operator": "NotIn", "values": ["test"]}]}');
  expect(await closeUp('NetworkPolicy/p')).toContain('Pod c, no env label ✓');
});

test('folding keeps the one Pod that matches', async () => {
  const label = 'app.kubernetes.io/name=the-checkout-of-the-shop';
  harness.run(
    'kubectl create deployment a-very-long-name-for-many-pods --image=nginx --replicas=12',
    'sleep 10',
    `kubectl label pod c ${label}`,
    `kubectl set selector service shop ${label}`,
  );
  const picture = await closeUp('Service/shop');
  expect(picture).toMatch(/Pod c, .* ✓/);
  expect(picture).toContain('+10 more');
});
