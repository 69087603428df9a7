import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { parseArguments } from '../command.ts';
import { usages } from '../usages.ts';
import { readTryOptions } from './options.ts';
import { planDeployment } from './plan.ts';

const root = mkdtempSync(path.join(tmpdir(), 'kubarium-plan-'));
afterAll(() => rmSync(root, { recursive: true }));

const pod = (name: string): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {containers: [{name: app, image: nginx}]}}\n`;

for (const [name, text] of Object.entries({
  'my shop/k8s/web.yaml': pod('web'),
  'my shop/k8s/cart.yaml': pod('cart'),
  'my shop/chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'my shop/chart/values.yaml': 'name: web\n',
  'my shop/chart/values-prod.yaml': 'name: prod\n',
  'my shop/chart/templates/pod.yaml': pod('"{{ .Values.name }}"'),
  'my shop/kubarium-images.yaml': 'image: jane/shop\nbase: stand-in\n',
  'my shop/out/single-replica-default-web.finding.json': '{}',
  'my shop/deploy.sh': 'kubectl apply -f k8s\r\n',
  'outside.yaml': 'name: outside\n',
})) {
  mkdirSync(path.dirname(path.join(root, name)), { recursive: true });
  writeFileSync(path.join(root, name), text);
}

const shop = path.join(root, 'my shop');
const plan = async (...argv: string[]) =>
  planDeployment(readTryOptions(parseArguments(usages.try, argv)));

test('the best choice is deployed, and each other one comes with flags that select it', async () => {
  const { commands, others } = await plan(shop);
  expect(commands).toEqual([`kubectl apply -f ~/'my shop/k8s'`]);
  expect(others).toEqual(['--deploy chart']);
  expect((await plan(shop, '--deploy', 'chart')).others).toEqual([
    '--deploy k8s',
    '--deploy chart --values chart/values-prod.yaml',
  ]);
});

test.each(['chart', './chart/', path.join(shop, 'chart')])('--deploy takes %s', async (value) => {
  expect(await plan(shop, '--deploy', value)).toMatchObject({ kind: 'chart', path: 'chart' });
});

test('--deploy takes one file of a folder of manifests', async () => {
  const { commands } = await plan(shop, '--deploy', 'k8s/web.yaml');
  expect(commands).toEqual([`kubectl apply -f ~/'my shop/k8s/web.yaml'`]);
});

test('a single manifest is copied alone', async () => {
  const { files } = await plan(path.join(shop, 'k8s/web.yaml'));
  expect(files.map((file) => file.path)).toEqual(['web.yaml']);
});

test('values choose the chart, and may come from the input or from outside it', async () => {
  const outside = path.join(root, 'outside.yaml');
  const values = ['--values', 'chart/values-prod.yaml', '--values', outside];
  const { commands, files } = await plan(shop, ...values, '--set', "name=it's");
  expect(commands).toEqual([
    `helm upgrade --install shop ~/'my shop/chart' -f ~/'my shop/chart/values-prod.yaml'` +
      ` -f ~/.kubarium/2/outside.yaml --set 'name=it'\\''s'`,
  ]);
  expect(files).toContainEqual({ path: '.kubarium/2/outside.yaml', text: 'name: outside\n' });
});

test('a script runs in the folder, with Unix line ends', async () => {
  const { commands, files } = await plan(shop, '--script', 'deploy.sh');
  expect(commands).toEqual([`cd ~/'my shop/'`, 'bash -e ~/.kubarium/2/deploy.sh']);
  expect(files.at(-1)?.text).toBe('kubectl apply -f k8s\n');
});

test('no command can apply the descriptions, or the sessions of an earlier run', async () => {
  const { files, descriptions } = await plan(shop);
  expect(files.map((file) => file.path).filter((name) => /kubarium|finding/.test(name))).toEqual([
    '.kubarium/1/kubarium-images.yaml',
  ]);
  expect(descriptions).toMatchObject([
    { command: 'standin -f ~/.kubarium/1/kubarium-images.yaml' },
  ]);
});

test.each([
  ['--deploy chrat', /in chrat\. Use one of these:\n {2}--deploy k8s\n/],
  ['--deploy k8s --set a=b', /need a Helm chart/],
  ['--values missing.yaml', /cannot read missing.yaml: no such file/],
  ['--script deploy.sh --deploy k8s', /--script cannot be used with --deploy/],
  ['--deploy k8s --deploy chart', /--deploy can be given only once/],
  ['--only drain,reboot', /unknown experiment "reboot"; available: delete-pod/],
  ['--visit http://web', /--visit needs SERVICE/],
])('%s is refused', async (flags, message) => {
  await expect(plan(shop, ...flags.split(' '))).rejects.toThrow(message);
});
