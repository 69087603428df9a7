/**
 * Sessions store a built-in URL, not its content, so each URL in `built-in-files.txt` must keep
 * existing. Its content may change: see "Corrections" in src/session/README.md.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import '../../src/world/index.ts';
import earlierFiles from '../../src/internet/earlier-files.json' with { type: 'json' };
import { webPage } from '../../src/internet/web.ts';
import { corrections, restoredCorrections, revisions } from '../../src/lib/corrections.ts';

const urls = readFileSync(new URL('built-in-files.txt', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n');

const contentOf = (url: string, revision: number) =>
  webPage(url, undefined, undefined, { revision, hasOriginalRules: true });

test.each(Object.entries(revisions))('a session of %s finds every built-in URL', (_, revision) => {
  expect(urls.filter((url) => !contentOf(url, revision))).toEqual([]);
});

test('each earlier file replaces a built-in one until its correction', () => {
  const unused = earlierFiles.filter(({ before, url: pattern }) => {
    const revision = revisions[{ ...corrections, ...restoredCorrections }[before]];
    const url = urls.find((each) => new RegExp(`${pattern}$`).test(each));
    return url === undefined || contentOf(url, revision - 1) === contentOf(url, revision);
  });
  expect(unused.map(({ url }) => url)).toEqual([]);
});
