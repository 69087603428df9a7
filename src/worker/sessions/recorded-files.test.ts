import { beforeAll, describe, expect, test } from 'vitest';
import { HeadlessEngine } from '../../session/headless-engine.ts';
import { recordLimits, selectFiles } from '../../session/migration/recorded-files.ts';
import { readSession, sessionHeader } from '../../session/session-file.ts';
import { worldByName } from '../../world/index.ts';
import { restoreSession } from './migrate-session.ts';
import { withSavedState } from './with-saved-state.ts';

const home = '/home/learner';
const script = (text: string) => ({ type: 'script', run: 1, script: text });

function play(world: string, ...all) {
  const definition = worldByName(world);
  const inputs = all.map((input, i) => ({ at: definition.openAt + 1 + i, input }));
  const until = definition.openAt + 150_000;
  const played = { ...sessionHeader(world), seed: 1, epoch: 1.8e12, inputs, until };
  const engine = new HeadlessEngine({ ...played, definition });
  engine.advance(until);
  return { engine, session: JSON.parse(JSON.stringify(withSavedState(played, engine))) };
}

/** Opens a session in a release in which its script has the effect of another one. */
function reopen(session, text: string) {
  const inputs = [{ ...session.inputs[0], input: script(text) }];
  const record = { ...session.record, mark: { ...session.record.mark, hash: 'changed' } };
  return restoreSession(
    readSession({ ...session, inputs, record }),
    (history) => new HeadlessEngine(history),
  );
}

describe('a record', () => {
  const work = String.raw`mkdir -p d empty; echo a > d/g; sed -i 'p;p' d/g
    echo 'set et' > .vimrc; printf '\xff\x00\x80' > /tmp/bytes; ln -s d/g link
    echo date > d/run; chmod 750 d/run; echo x > gone; rm gone
    ssh worker-1 'sudo mkdir -p /opt/a; echo b | sudo tee /opt/a/b; sudo chown 7:8 /opt/a/b'`;
  const digests = { edits: [], files: [] };
  let session;
  beforeAll(() => void ({ session } = play('bare', script(work))));

  test('has the files of all folders and machines', () => {
    expect(session.record.end).toEqual({
      objects: [],
      digests,
      files: {
        [`${home}/.vimrc`]: 'set et\n',
        [`${home}/d/g`]: 'a\na\na\n',
        [`${home}/d/run`]: 'date\n',
        [`${home}/empty`]: '',
        [`${home}/link`]: 'd/g',
        '/tmp/bytes': '\udcff\0\udc80',
        'worker-1:/opt/a/b': 'b\n',
      },
      attributes: {
        [`${home}/d/run`]: { mode: 0o750 },
        [`${home}/empty`]: { type: 'directory' },
        [`${home}/link`]: { type: 'link' },
        'worker-1:/opt/a/b': { owner: 7, group: 8 },
      },
    });
  });

  test.each([
    ['content', "sed -i 'p;p' d/g", 'd/g'],
    ['mode', 'chmod 750 d/run', 'd/run'],
  ])('restores the %s that a command no longer gives', (_, command, path) => {
    const { engine, differences } = reopen(session, work.replace(command, 'false'));
    expect(differences).toEqual([{ what: 'reverted', object: `${home}/${path}` }]);
    expect({ objects: [], digests, ...selectFiles(engine) }).toEqual(session.record.end);
  });

  test('restores folders, links, owners and bytes', () => {
    const { engine } = reopen(session, 'true');
    expect({ objects: [], digests, ...selectFiles(engine) }).toEqual(session.record.end);
  });

  test('of an earlier release is compared by content only, and through links', () => {
    const end = {
      objects: [],
      files: { [`${home}/link`]: 'a\na\na\n', [`${home}/d/run`]: 'date\n' },
    };
    expect(reopen({ ...session, record: { ...session.record, end } }, work).differences).toEqual(
      [],
    );
  });

  test.each([{ attributes: { a: { mode: 'x' } } }, { leftOut: 3 }])('with %j is refused', (bad) => {
    const record = { ...session.record, end: { ...session.record.end, ...bad } };
    expect(readSession({ ...session, record })).toMatchObject({ detail: '"record" is invalid' });
  });
});

test('generated and large files give way to written ones, and a changed replay says so', () => {
  const work = `mkdir -p out node_modules/a; echo 1 > node_modules/a/b
    touch out/{1..${recordLimits.count}}; seq 50000 > big; seq 2000 > notes`;
  const { session } = play('bare', script(work), { type: 'file', path: 'out/own', text: 'mine' });
  const { files, leftOut } = session.record.end;
  expect(Object.keys(files).filter((path) => !/\d$/.test(path))).toEqual([
    `${home}/notes`,
    `${home}/out/own`,
  ]);
  expect(leftOut).toEqual({ count: 3, largest: `${home}/big` });
  expect(reopen(session, work).differences).toContainEqual({ what: 'unrecorded', ...leftOut });
});

test('what installers and the cluster write is not recorded', () => {
  const { session } = play(
    'minikube',
    script('minikube start && kubectl run a --image=nginx && minikube ssh touch /tmp/done'),
  );
  expect(Object.keys(session.record.end.files)).toEqual(['minikube:/tmp/done']);
});
