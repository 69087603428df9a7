/** New inputs in a session of an earlier release follow the current revision. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { hasWork } from '../../src/app/session/work.ts';
import { currentRevision, revisionOf, revisions } from '../../src/lib/corrections.ts';
import { parseSession, sessionHeader } from '../../src/session/session-file.ts';
import { DirectorHarness } from '../../src/worker/testing.ts';
import { worldByName } from '../../src/world/index.ts';
import { continueSession } from './continue-session.ts';
import { readRecorded } from './recorded.ts';

const old = revisions['1.0.0'];
const { openAt } = worldByName('bare');
const line = (text: string) => ({ type: 'line', terminal: 'console', text }) as const;
const session = {
  ...sessionHeader('bare'),
  revision: old,
  seed: 1,
  epoch: 1.8e12,
  inputs: ['touch a', 'touch b'].map((text, i) => ({
    at: openAt + 2_000 * (i + 1),
    input: line(text),
  })),
  until: openAt + 6_000,
};

async function open(saved = session, shards = 0) {
  const harness = new DirectorHarness(shards);
  const { director } = harness;
  expect(await director.open({ session: saved })).toBeUndefined();
  await director.setPace(10);
  return {
    harness,
    director,
    async type(text: string) {
      await director.act(line(text));
      await harness.pass(400);
    },
    inputs: async () =>
      (await director.export()).inputs.map(({ input }) => input.text ?? input.type),
    revisionsNow: () => [
      ...new Set(
        [...director.runner.host.engine.machines.values()].map(({ revision }) => revision),
      ),
    ],
  };
}

test('the revision changes at the first new command, once, and stays after a reload', async () => {
  const page = await open();
  await page.director.act({ type: 'resize', terminal: 'console', columns: 90 });
  await page.harness.pass(200);
  expect(page.revisionsNow()).toEqual([old]);
  await page.type('touch c');
  expect(page.revisionsNow()).toEqual([currentRevision]);
  const saved = await page.director.export();
  expect(revisionOf(saved.book)).toBe(old);
  expect(hasWork({ ...saved, inputs: saved.inputs.slice(2, 4) })).toBe(false);

  const again = await open(saved);
  expect((await again.director.export(true)).record.mark).toEqual(saved.record.mark);
  await again.type('touch d');
  expect(await again.inputs()).toEqual([
    'touch a',
    'touch b',
    'resize',
    'revision',
    'touch c',
    'touch d',
  ]);
  await again.director.seek(session.until);
  expect(again.revisionsNow()).toEqual([old]);
});

test('undo removes the change with its command, and a fork gets its own', async () => {
  const page = await open();
  await page.type('touch c');
  expect(await page.director.undo()).toMatchObject({ what: 'touch c' });
  expect(await page.inputs()).toEqual(['touch a', 'touch b']);
  await page.director.seek(openAt + 3_000);
  await page.type('touch d');
  expect(await page.inputs()).toEqual(['touch a', 'revision', 'touch d']);
});

test('What if? repeats inputs with the current revision', async () => {
  const page = await open();
  await page.type('touch c');
  await page.director.startWhatIf(openAt + 3_000);
  await page.director.completeWhatIf([]);
  expect(await page.inputs()).toEqual(['touch a', 'revision', 'touch b', 'touch c']);
});

test('a current session gets no such input', async () => {
  const page = await open({ ...session, revision: currentRevision });
  await page.type('touch c');
  expect(await page.inputs()).toEqual(['touch a', 'touch b', 'touch c']);
});

test('several threads give the same history, and record the files of all machines', async () => {
  const page = await open(session, 2);
  await page.harness.pass(4_000);
  await page.type('ssh worker-1 "echo a > /tmp/a"');
  expect(page.director.runner.host.engine.machines.has('worker-1')).toBe(false);
  const saved = await page.director.export();
  expect(saved.record.end.files['worker-1:/tmp/a']).toBe('a\n');
  const again = await open(saved);
  expect((await again.director.export(true)).record.mark).toEqual(saved.record.mark);
});

test('a sandbox of 1.0.0 gets new images, programs and fixes', () => {
  const run = continueSession(readRecorded('b20d641b', 'terminals').session);
  const pods = 'kubectl get pods -o name --field-selector spec.nodeName=worker-1';
  const before = run(pods);
  expect(before).toContain('pod/');
  expect(
    run('kubectl drain worker-1 --ignore-daemonsets --force --disable-eviction --dry-run=server'),
  ).toContain('drained');
  expect(run('kubectl run k --image=luksa/kiada:0.1; sleep 60; kubectl get pod k')).toContain(
    'Running',
  );
  expect(run(pods).replace('pod/k\n', '')).toBe(before);
  expect(run("node -e 'console.log(42)'")).toBe('42\n');
});

test('a correction leaves the earlier command as it was, and applies to a new one', () => {
  const run = continueSession(
    parseSession(readFileSync('tests/sessions/b20d641b/helm-create.json', 'utf8')),
  );
  run('helm create later');
  expect(run('grep -c /headers blog/values.yaml later/values.yaml')).toBe(
    'blog/values.yaml:0\nlater/values.yaml:1\n',
  );
});

test('several threads record the files in all containers, and the edits', async () => {
  const { openAt: until } = worldByName('three-nodes');
  const page = await open({ ...session, ...sessionHeader('three-nodes'), inputs: [], until }, 2);
  await page.type(`kubectl run note --image=nginx --overrides='{"spec":{"nodeName":"worker-1"}}'`);
  await page.harness.pass(4_000);
  await page.type('kubectl exec note -- touch /note; kubectl label node worker-1 a=b');
  expect(page.director.runner.host.engine.machines.has('worker-1')).toBe(false);
  const { digests } = (await page.director.export()).record.end;
  expect(digests.files.flat()).toContain('pod/note:/note');
  expect(digests.edits.flat()).toContain('Node worker-1');
});
