/**
 * A session of cd656bc that relied on wrong answers: two Ingresses for one host, a TLS Secret with
 * another key, httpd as a user who cannot write its logs, and a context whose user has no key.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { describeDifference, englishDifferences } from '../../src/lib/session-difference.ts';
import { parseSession, type SessionFile } from '../../src/session/session-file.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';
import { nameOf } from '../../src/session/migration/recorded-object.ts';

test('a session that relied on wrong answers keeps its objects and files, and says what differs', async () => {
  const text = readFileSync(join(import.meta.dirname, 'cd656bc/wrong-answers.json'), 'utf8');
  const session = parseSession(text) as SessionFile;
  const { director } = new DirectorHarness();
  await director.open({ session });
  const differences = await director.differences();
  expect(differences.map((one) => describeDifference(one, englishDifferences)))
    .toMatchInlineSnapshot(`
      [
        "Your commands no longer create Secret default/mismatched. It was restored from the session.",
        "The file /home/learner/ann.crt has different content.",
        "ingress-nginx now follows annotations for authentication, redirects, canaries and more.",
        "A certificate now works only with its own private key.",
        "Pod default/web is not ready. httpd and the databases now check their permissions and data folders.",
      ]
    `);

  const [before, after] = [session, await director.export()].map(({ record }) => record!.end!);
  expect(after.files).toEqual({
    ...before.files,
    '/home/learner/.kube/config': expect.stringContaining('user: nokey'),
    '/home/learner/ann.crt': expect.stringContaining('BEGIN CERTIFICATE'),
  });
  expect(after.objects.map(nameOf).toSorted()).toEqual(before.objects.map(nameOf).toSorted());
});
