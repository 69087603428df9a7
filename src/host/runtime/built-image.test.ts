import { describe, expect, test } from 'vitest';
import { bytesOf, textOf } from '../../kernel/bytes.ts';
import { type TarEntry, readTar, writeTar } from '../../lib/formats/tar-archive.ts';
import type { Program } from '../processes/program.ts';
import { type LayerChanges, builtImageOf, createLayer, runnableImage } from './built-image.ts';
import { createRootFiles } from './container.ts';
import { readImageArchive, writeImageArchive } from './distribution/archive.ts';
import { credentialsIn } from './distribution/credentials.ts';
import type { Image } from './image.ts';
import { type ImageReference, fullNameOf, parseReference } from './reference.ts';
import { ImageRegistry } from './registry.ts';

const server: Program = { name: 'server' };
const base: Image = {
  repository: 'docker.io/library/nginx',
  tag: '1',
  digest: `sha256:${'a'.repeat(64)}`,
  sizeBytes: 20_000_000,
  layers: 3,
  entrypoint: [],
  command: ['server'],
  env: { VERSION: '1' },
  workingDir: '/',
  user: '',
  stopSignal: 'SIGQUIT',
  ports: [80],
  files: { '/html/index.html': 'old', '/html/img/a.png': 'png', '/etc/only.conf': '' },
  programs: { '/bin/server': server, '/bin/tool': server },
  startMs: 0,
  memoryBytes: 1,
  cpu: { startMs: 0, idleMillis: 1, requestMs: 0 },
};
const registry = new ImageRegistry(() => [base]);

function build(...layers: readonly Partial<LayerChanges>[]): Image {
  const start = builtImageOf(base);
  const steps = layers.map((changes) => ({
    createdBy: 'RUN change',
    createdAt: 1_767_600_000_120,
    comment: '',
    layer: createLayer({ entries: {}, deleted: [], ...changes }),
  }));
  const config = { ...start.config, labels: { team: '商店' }, other: { Shell: ['/bin/bash'] } };
  return runnableImage({ ...start, steps, config }, base, 'docker.io/jane/web', 'v1');
}

const image = build(
  { deleted: ['/html/img', '/etc/only.conf', '/bin/tool'] },
  {
    entries: {
      '/html/index.html': { type: 'file', text: '你好\udcff', mode: 0o640, owner: 101, group: 0 },
      '/run.sh': { type: 'file', text: '#!/bin/sh\n', mode: 0o644 },
      '/home': { type: 'link', target: '/html' },
      '/tmp/left': { type: 'file', text: '', mode: 0o644 },
    },
  },
);

describe('a built image', () => {
  test('applies its layers to the files and programs of its base', () => {
    const files = createRootFiles(image, () => 0);
    expect(files.list('/html')).toEqual(['index.html']);
    expect(files.list('/etc')).toEqual([]);
    expect(files.stat('/home/index.html')).toMatchObject({ mode: 0o640, owner: 101, group: 0 });
    expect(files.mayExecute('/run.sh')).toBe(false);
    expect(files.stat('/tmp')).toMatchObject({ mode: 0o1777 });
    expect(Object.keys(image.programs)).toEqual(['/bin/server']);
  });

  test('still counts a file that a later layer deletes', () => {
    const big = { '/big': { type: 'file', text: 'x'.repeat(50_000), mode: 0o644 } } as const;
    const cleaned = build({ entries: big }, { deleted: ['/big'] });
    expect(cleaned.files['/big']).toBeUndefined();
    expect(cleaned.sizeBytes - base.sizeBytes).toBeGreaterThan(50_000);
  });
});

describe('an image archive', () => {
  const names = [parseReference('jane/web:v1') as ImageReference];
  const archive = writeImageArchive([{ image, names }]);
  const read = (text: string) => readImageArchive(text, registry, () => undefined);
  const edit = (change: (entry: TarEntry) => TarEntry | []) =>
    textOf(writeTar((readTar(bytesOf(archive)) ?? []).flatMap(change)));
  const without = (...gone: string[]) => edit((entry) => (gone.includes(entry.name) ? [] : entry));
  const withManifest = (text: string) =>
    edit((entry) => (entry.name === 'manifest.json' ? { ...entry, text } : entry));

  test.each([
    ["Docker's manifest", archive],
    ['the OCI index', without('manifest.json')],
  ])('gives back the same image through %s', (_, text) => {
    const [loaded] = read(text);
    expect(loaded?.names.map(fullNameOf)).toEqual(['docker.io/jane/web:v1']);
    expect(loaded?.image).toMatchObject({ digest: image.digest, files: image.files, base });
    expect(loaded?.image.manifestDigest).toBe(image.manifestDigest);
  });

  test.each([
    ['cut short', archive.slice(0, 5_000), 'unexpected EOF'],
    ['not a tar file', 'text '.repeat(500), 'archive/tar: invalid tar header'],
    ['without a list of images', without('manifest.json', 'index.json'), 'manifest.json'],
    ['with a changed layer', archive.replace('#!/bin/sh', '#!/bin/SH'), 'unexpected commit digest'],
    ['with invalid JSON', withManifest('[{'), 'unexpected end of JSON input'],
    ['with a missing file', withManifest('[{"Config":"gone.json"}]'), 'gone.json'],
  ])('is refused if it is %s', (_, text, message) => {
    expect(() => read(text)).toThrow(message);
  });
});

test.each([
  ['{"auths":{"https://index.docker.io/v1/":{"auth":"YTpiOmM="}}}', 'docker.io', 'b:c'],
  ['{"auths":{"http://r:5000":{"username":"a","password":"b"}}}', 'r:5000', 'b'],
  ['{"auths":{"r:5000":{"auth":"YTpi"}}}', 'r:5001', undefined],
  ['{"auths":', 'docker.io', undefined],
])('%s has for %s the password %s', (config, domain, password) => {
  expect(credentialsIn(config, domain)?.password).toBe(password);
});
