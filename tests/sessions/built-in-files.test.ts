/**
 * A built-in URL gives a session the file that its release had. `built-in-files.tsv` has a digest of
 * each file in each release, or `-`. `REWRITE=1` writes only the column of the newest release.
 */
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import '../../src/world/index.ts';
import { webPage } from '../../src/internet/web.ts';
import { currentRevision, revisions } from '../../src/lib/corrections.ts';
import { isRewriting } from '../rewriting.ts';

const path = new URL('built-in-files.tsv', import.meta.url);
const [header, ...rows] = readFileSync(path, 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => line.split('\t'));

function digestOf(url, revision) {
  const text = webPage(url, undefined, undefined, revision);
  return text === undefined
    ? '-'
    : createHash('sha1').update(JSON.stringify(text)).digest('hex').slice(0, 8);
}

if (isRewriting()) {
  const releases = Object.keys(revisions);
  header[releases.length] = releases.at(-1);
  for (const row of rows) row[releases.length] = digestOf(row[0], currentRevision);
  writeFileSync(path, [header, ...rows].map((row) => `${row.join('\t')}\n`).join(''));
}

test.each(Object.entries(revisions))(
  'a session of %s gets the files of that release',
  (release, revision) => {
    const column = header.indexOf(release);
    const changed = rows.filter(
      (row) => row[column] !== '-' && row[column] !== digestOf(row[0], revision),
    );
    expect(
      changed.map(([url]) => url),
      'see "When a history hash changes" in docs/contributing.md',
    ).toEqual([]);
  },
);
