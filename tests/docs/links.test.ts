/** Checks the links between the documents, as GitHub shows them. */
import { existsSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sectionsOf } from '../../build/manual/sections.ts';
import { readSources, targetOf } from '../../build/manual/sources.ts';

const others = ['lessons', 'src'].flatMap((folder) =>
  readdirSync(folder, { recursive: folder === 'src', encoding: 'utf8' }).map(
    (name) => `${folder}/${name.replaceAll('\\', '/')}`,
  ),
);
const sources = readSources('.', others);

function exists({ file, hash }: { file: string; hash: string }): boolean {
  if (hash === '') return existsSync(file);
  const source = sources.get(file);
  const anchor = decodeURIComponent(hash.slice(1));
  return source !== undefined && sectionsOf(source).some(({ anchors }) => anchors.includes(anchor));
}

test.each([
  ['relative link leads to an existing file and heading', 'link_open'],
  ['picture exists', 'image'],
])('each %s', (_, wanted) => {
  const targets = [...sources.values()].flatMap(({ file: from, tokens }) =>
    tokens
      .flatMap(({ children }) => children ?? [])
      .filter(({ type }) => type === wanted)
      .flatMap((token) => targetOf(token, from) ?? [])
      .map((target) => ({ from, ...target })),
  );
  expect(targets).not.toEqual([]);
  const broken = targets.filter((target) => !exists(target));
  expect(broken.map(({ from, file, hash }) => `${from}: ${file}${decodeURI(hash)}`)).toEqual([]);
});
