import { expect, test } from 'vitest';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';
import { changeOf, filesIn, readFiles } from '../../src/views/pictures/read-files.ts';
import { contextOf } from './print-form.ts';

const harness = new DiagramHarness();
harness.run(
  'mkdir app; echo 1 > app/kept; echo 1 > app/edited; echo 1 > app/gone',
  'kubectl create configmap settings --from-literal=colour=red',
);
harness.apply(`{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {
  containers: [{name: web, image: nginx, volumeMounts: [{name: v, mountPath: /etc/app}]}],
  volumes: [{name: v, configMap: {name: settings}}]}}`);
harness.advance(30_000);
const since = harness.engine.now;
harness.run(
  'echo 2 > app/edited; rm app/gone; echo 3 > app/new',
  `kubectl patch configmap settings -p '{"data":{"colour":"blue"}}'`,
);
harness.advance(100_000);

test.each([
  ['app', ['app', 'edited changed 1>2', 'gone removed 1>', 'kept', 'new created >3']],
  ['app/e*', ['edited changed 1>2']],
  ['worker-1:/etc/hostname', ['hostname']],
  ['Pod/web:/etc/app', ['app', 'colour changed red>blue']],
  ['Pod/web -c other:/etc/app', []],
])('%s is read with its changes', async (entry, expected) => {
  const found = await readFiles(contextOf(harness, 'objects', { of: [], files: [entry], since }));
  const lines = found
    .flatMap(({ files }) => files.flatMap(filesIn))
    .map((file) => {
      const [name, change] = [file.path.split('/').at(-1), changeOf(file)];
      const texts = [file.before, file.now].map((version) => version?.text.trim());
      return change ? `${name} ${change} ${texts.join('>')}` : name;
    });
  expect(lines).toEqual(expected);
});
