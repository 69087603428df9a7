/** Checks the links between the documents. */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';

const documents = ['.', 'docs', 'lessons', 'src'].flatMap((folder) =>
  readdirSync(folder, { recursive: folder === 'src', encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => posix.join(folder, name.replaceAll('\\', '/'))),
);

/** Returns a document's text without its code blocks. */
const proseOf = (file: string): string =>
  readFileSync(file, 'utf8').replaceAll(/^(`{3,}).*?^\1$/gms, '');

/** Returns the anchors of a document's headings, as GitHub generates them. */
const anchorsOf = (file: string): string[] =>
  [...proseOf(file).matchAll(/^#+ (.*)/gm)].map(([, title = '']) =>
    title
      .toLowerCase()
      .replaceAll(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );

test('each relative link leads to an existing file and heading', () => {
  const links = documents.flatMap((file) =>
    [...proseOf(file).matchAll(/\]\((?!https?:)([^)#]*)(?:#([^)]+))?\)/g)].map(
      ([, path = '', anchor]) => ({
        file,
        target: path === '' ? file : posix.join(posix.dirname(file), path),
        anchor,
      }),
    ),
  );
  expect(links).not.toEqual([]);
  const broken = links.filter(
    ({ target, anchor }) =>
      !existsSync(target) || (anchor !== undefined && !anchorsOf(target).includes(anchor)),
  );
  expect(broken).toEqual([]);
});
