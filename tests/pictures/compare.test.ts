/** The tests share one world, and each continues where the last one ended. */
import { expect, test } from 'vitest';
import { messages as en } from '../../src/app/locales/en/picture-words.ts';
import { messages as zh } from '../../src/app/locales/zh/picture-words.ts';
import type { ComparedRows } from '../../src/lesson/subject/forms/compare.ts';
import { flawsOf } from '../../src/lib/picture/flaws.ts';
import { layOutPicture } from '../../src/lib/picture/layout.ts';
import { pictureRooms } from '../../src/lib/picture/rooms.ts';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';
import { queryPicture } from '../../src/views/pictures/query.ts';
import { printPicture } from '../../src/views/pictures/testing.ts';

const harness = new DiagramHarness();

/** Draws rows as a figure does. */
async function print(rows: ComparedRows, fields = ['signs', 'old']): Promise<string> {
  const comparison = { rows, names: { web: 'deploy["web"]' } };
  const view = await queryPicture(harness.engine, {
    subject: { form: 'compare', of: [], fields, comparison },
  });
  if (view === undefined) return 'no picture';
  for (const room of Object.values(pictureRooms))
    for (const words of [en, zh])
      expect
        .soft(flawsOf(view.picture, layOutPicture(view.picture, room, words)), `${room.width} px`)
        .toEqual([]);
  return printPicture(view.picture, en).replaceAll(/web-…\w+/g, 'web-…');
}

const greeting = [
  [
    { of: 'cm/shop', field: 'data.GREETING' },
    { of: '{web}', env: 'GREETING' },
  ],
];

test('a changed field keeps its old value, and differs from the variable', async () => {
  expect(await print(greeting)).toMatchInlineSnapshot(`
    "ConfigMap shop, does not exist, data.GREETING, —
    does not exist, variable GREETING, —"
  `);
  harness.run(
    'kubectl create configmap shop --from-literal=GREETING=hello',
    'kubectl create secret generic db --from-literal=PASSWORD=hunter2',
    'kubectl create deployment web --image=nginx',
    'kubectl set env deployment web --from=configmap/shop',
    'kubectl set env deployment web --from=secret/db',
    'kubectl set resources deployment web --requests=memory=64Mi --limits=memory=1Gi',
    'sleep 40',
  );
  expect(await print(greeting)).toMatchInlineSnapshot(`
    "ConfigMap shop, data.GREETING, hello
    =
    Pod web-…, variable GREETING, hello"
  `);
  harness.run(`kubectl patch configmap shop -p '{"data":{"GREETING":"hi"}}'`);
  expect(await print(greeting)).toMatchInlineSnapshot(`
    "ConfigMap shop, data.GREETING, (was hello) → hi
    ≠
    Pod web-…, variable GREETING, hello
    1. hello changed to hi."
  `);
});

test('a Secret is compared, but not drawn', async () => {
  const rows = [
    [
      { of: 'secret/db', field: 'data.PASSWORD', label: 'PASSWORD' },
      { of: 'deploy/web', env: 'PASSWORD' },
    ],
  ];
  expect(await print(rows)).toMatchInlineSnapshot(`
    "Secret db, PASSWORD, ••••••
    =
    Pod web-…, variable PASSWORD, ••••••"
  `);
});

test('quantities are compared by their amounts', async () => {
  const of = 'pods -l app=web';
  const rows = [
    [
      { of, usage: 'memory' as const },
      { of, field: 'spec.containers.resources.requests.memory' },
      { of, field: 'spec.containers.resources.limits.memory' },
    ],
  ];
  expect(await print(rows, ['signs', 'bars'])).toMatchInlineSnapshot(
    `"Pod web-…, memory usage 6Mi < requests.memory 64Mi < limits.memory 1Gi"`,
  );
});

test('rows with the same holders share their cards', async () => {
  const rows = [
    { file: '/proc/sys/kernel/osrelease', as: 'kernel' as const },
    { file: '/etc/os-release', match: '^ID=(.*)' },
  ].map((value) => ['machine/worker-1', 'deploy/web'].map((of) => ({ ...value, of })));
  expect(await print(rows)).toMatchInlineSnapshot(`
    "machine worker-1, kernel, 6.8.0-60-generic, /etc/os-release, ubuntu
    =, ≠
    Pod web-…, kernel, 6.8.0-60-generic, /etc/os-release, debian"
  `);
});

test('an invalid expression or pattern in a link has no value', async () => {
  const of = 'machine/worker-1';
  const rows = [
    [
      { of, cel: 'machines["worker-1"].units["kubelet"]', label: 'kubelet' },
      { of, cel: '1 +', label: 'a' },
      { of, file: '/etc/hostname', match: '(' },
    ],
  ];
  expect(await print(rows, [])).toMatchInlineSnapshot(
    `"machine worker-1, kubelet, active a, none /etc/hostname, none"`,
  );
});
