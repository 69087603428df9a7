/** Rules of a build at their edges: paths, image names and the keys of generators. */
import { expect, it } from 'vitest';
import { Files } from '../../../src/host/files/files.ts';
import { build } from '../../../src/programs/kubectl/kustomize/build.ts';

function buildWith(fields: object, spec: object = {}) {
  const object = { apiVersion: 'v1', kind: 'Bee', metadata: { name: 'bee' }, spec };
  const files = new Files();
  files.makeDirectory('/app');
  files.write('/app/bee.yaml', JSON.stringify(object));
  files.write('/app/kustomization.yaml', JSON.stringify({ resources: ['bee.yaml'], ...fields }));
  return build('.', { files, cwd: '/app', fetchUrl: () => undefined, warn: () => undefined })[0];
}

it.each([
  ['[a.b]', true, {}, { 'a.b': 'bee' }],
  ['a\\.b', true, {}, { 'a.b': 'bee' }],
  ['1', true, ['a'], ['a', 'bee']],
  ['*.k', false, [null, { k: 1 }], [null, { k: 'bee' }]],
  ['[=a]', false, ['bar', 'x'], ['bee', 'x']],
  ['[k=a].v', true, [], [{ k: 'a', v: 'bee' }]],
])('a replacement writes to %s', (path, create, before, after) => {
  const targets = [{ select: {}, fieldPaths: [`spec.${path}`], options: { create } }];
  expect(buildWith({ replacements: [{ source: {}, targets }] }, before)?.['spec']).toEqual(after);
});

it.each([
  [{ newName: 'new' }, 'new:1@sha256:ab'],
  [{ newTag: '2' }, 'host:5000/app:2'],
  [{ digest: 'sha256:cd' }, 'host:5000/app@sha256:cd'],
  [{ tagSuffix: '-x' }, 'host:5000/app:1-x-x'],
])('the image change %j gives %s', (change, image) => {
  const images = [{ name: 'host:5000/app', ...change }];
  const spec = { containers: [{ image: 'host:5000/app:1@sha256:ab' }] };
  expect(buildWith({ images }, spec)?.['spec']).toEqual({ containers: [{ image }] });
});

it('a generator accepts the key "constructor"', () => {
  const configMapGenerator = [{ name: 'settings', literals: ['constructor=1'] }];
  expect(buildWith({ configMapGenerator })?.['data']).toEqual({ constructor: '1' });
});
