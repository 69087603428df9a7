import { beforeAll, expect, test } from 'vitest';
import { messages as words } from '../../src/app/locales/en/picture-words.ts';
import { itemsIn } from '../../src/lib/picture/items.ts';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';
import type { DetachedSubject, PictureRequest } from '../../src/views/pictures/picture-view.ts';
import { queryPicture } from '../../src/views/pictures/query.ts';
import { printPicture } from '../../src/views/pictures/testing.ts';

let world: DiagramHarness;
beforeAll(() => {
  world = new DiagramHarness();
  world.run(
    'kubectl create deployment web --image=nginx',
    'kubectl expose deployment web --port=80',
    'kubectl run solo --image=nginx',
    'kubectl create configmap notes',
  );
  world.advance(20_000);
}, 120_000);

async function drawnKeys(request: PictureRequest): Promise<unknown[]> {
  const view = await queryPicture(world.engine, request);
  return itemsIn(view!.picture.root).map(({ key }) => key);
}

test.each([
  ['Pod/solo', 'pod'],
  ['Deployment/web', 'replicas'],
  ['Service/web', 'service'],
  ['ConfigMap/notes', 'objects'],
  ['machine/worker-1', 'placement'],
  ['machine/control-plane', 'placement'],
])('%s opens as %s', async (target, form) => {
  expect((await queryPicture(world.engine, { of: world.keyOf(target) }))?.form).toBe(form);
});

test('a figure draws a step’s subject without the lesson, and skips what it does not know', async () => {
  const subject: DetachedSubject = {
    form: 'objects',
    of: ['pod/solo', 'nonsense/x'],
    fields: ['spec.restartPolicy'],
    cluster: 'none',
  };
  const view = await queryPicture(world.engine, { subject });
  expect(printPicture(view!.picture, words)).toMatch(/Pod solo.*Always/s);
  const unknown = { ...subject, form: 'constructor' } as unknown as DetachedSubject;
  expect(await queryPicture(world.engine, { subject: unknown })).toBeUndefined();
});

test('a close-up stays with a deleted object, until another has its name', async () => {
  const of = world.keyOf('Pod/solo');
  world.run('kubectl delete pod solo', 'kubectl delete configmap notes');
  expect(await drawnKeys({ of })).toContain(of);
  world.run('kubectl run solo --image=httpd');
  expect(await drawnKeys({ of })).toContain(world.keyOf('Pod/solo'));
});
