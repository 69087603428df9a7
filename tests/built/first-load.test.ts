/** The scripts that the page needs for its first picture. This needs a fresh build. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const read = (file: string): string => readFileSync(`dist/${file}`, 'utf8');

const assets = readdirSync('dist/assets').map((name) => `assets/${name}`);
const firstScripts = read('index.html').match(/assets\/[^"]+\.js(?=")/g) ?? [];

/** Returns the source files of these scripts. A script with only generated code has no map. */
const sourcesOf = (scripts: readonly string[]): string[] =>
  scripts
    .filter((script) => assets.includes(`${script}.map`))
    .flatMap((script) => JSON.parse(read(`${script}.map`)).sources);

const allSources = sourcesOf(assets);
const firstSources = sourcesOf(firstScripts);

it.each([
  ['the editor', /\/node_modules\/monaco-/],
  ['the parser of JavaScript', /\/node_modules\/(acorn|eslint-scope)\//],
  [
    'the libraries for tables and encodings',
    /\/node_modules\/(papaparse|iconv-lite|\w+-excel-file)\//,
  ],
  // The page shares a few constants and small functions with the other folders.
  [
    'the simulation',
    /\/src\/(world|host|shell|images|programs|api\/kinds|k8s\/(apiserver|kubelet))\//,
  ],
])('the first picture does not load %s', (_, pattern) => {
  expect(allSources).toContainEqual(expect.stringMatching(pattern));
  expect(firstSources).toContainEqual(expect.stringMatching(/\/App\.svelte$/));
  expect(firstSources.filter((source) => pattern.test(source))).toEqual([]);
});

it('the licences cover the engine, the API and the packages of Node.js', () => {
  for (const name of ['@jitl/quickjs-ng-wasmfile-release-sync', 'buffer', 'express', 'qs'])
    expect(read('licences.txt')).toContain(`=\n${name} `);
});

it('the first scripts have compressed copies', () => {
  expect(assets).toEqual(
    expect.arrayContaining([`${firstScripts[0]}.br`, `${firstScripts[0]}.gz`]),
  );
});

it('the build contains no test fixtures', () => {
  for (const file of assets.filter((each) => each.startsWith('assets/index')))
    expect(read(file)).not.toContain('mid-rollout');
});
