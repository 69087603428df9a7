import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { descriptions } from '../../cli/descriptions.ts';
import { ScriptWorld } from '../../cli/script-world.ts';
import type { FileChoice } from '../../lib/import/shared-files.ts';
import { restoreSession } from '../../worker/sessions/migrate-session.ts';
import { withSavedState } from '../../worker/sessions/with-saved-state.ts';
import { worldByName } from '../../world/definition.ts';
import { HeadlessEngine } from '../headless-engine.ts';
import { moveWork } from '../new-cluster/move-work.ts';
import type { SessionFile } from '../session-file.ts';
import { leaveOutFiles } from './leave-out-files.ts';
import { finish } from '../../lib/work.ts';

const definition = worldByName('one-node@1.37')!;
const settings = '{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}';
const folder = {
  '.gitignore': '.env\nsecret.yaml\nprivate/\n',
  '.env': '# LEAK\nTOKEN=LEAKenv\n',
  'notes.txt': 'LEAKnotes',
  'private/list.txt': 'LEAKlist',
  'k8s/settings.yaml': settings,
};

function play(files: Record<string, string>, ...lines: string[]): SessionFile {
  const played = new ScriptWorld({ definition, seed: 1 });
  const imported = Object.entries(files).map(([path, text]) => ({ path: `shop/${path}`, text }));
  played.apply({ type: 'files', files: imported });
  for (const text of ['cd shop', ...lines]) {
    played.enter({ type: 'line', terminal: 'console', text });
    played.advance(5_000);
  }
  return played.recordedSession();
}

function share(session: SessionFile, choice: FileChoice = {}) {
  const { document, files, affected } = leaveOutFiles(session, choice, descriptions);
  const named = (form: string) =>
    files.flatMap((file) => (file.form === form ? file.path.slice('shop/'.length) : []));
  const secrets = (document.record?.end?.objects ?? []).flatMap((object) =>
    Object.values(object.kind === 'Secret' ? (object as { data?: object }).data! : {}),
  );
  const decoded = secrets.map((encoded: string) => {
    const text = atob(encoded);
    if (!text.startsWith('H4sI')) return text;
    const release = gunzipSync(Buffer.from(text, 'base64')).toString();
    return release.replaceAll(/"data":"([^"]*)"/g, (_, data: string) => atob(data));
  });
  const text = JSON.stringify([document, decoded]);
  return {
    document,
    affected,
    text,
    included: named('included'),
    placeholders: named('placeholder'),
  };
}

function expectToOpenAsSaved(session: SessionFile): void {
  const { differences, engine } = restoreSession(
    session,
    (history) => new HeadlessEngine({ ...history, descriptions }),
  );
  expect(differences).toEqual([]);
  expect(engine.world.hash).toBe(session.record?.mark.hash);
  expect(session.record?.failed).toEqual([]);
}

test('only the files that were read remain, in every branch, and the session opens as saved', () => {
  const played = play(folder, 'ls -laR; du -s .; df', 'kubectl apply -f k8s');
  const { inputs, until, record } = played;
  const branches = [{ id: 'b', forkedAt: 0, inputs, until, record: record! }];
  const { document, text, included, placeholders } = share({ ...played, branches });
  expect({ included, placeholders }).toEqual({ included: ['k8s/settings.yaml'], placeholders: [] });
  expect(text).not.toMatch(/LEAK|notes\.txt|private/);
  expectToOpenAsSaved(document);
  expect(share(played, { chosen: { 'shop/.env': true } }).text).toContain('LEAKenv');
}, 120_000);

test('a command at the time of an import uses its file, and a second import uses none', () => {
  const played = play(folder);
  const [imported] = played.inputs;
  const line = { type: 'line', terminal: 'console', text: 'wc shop/k8s/settings.yaml' } as const;
  const { at } = imported!;
  const inputs = [imported!, { at, input: line }, { ...imported!, at: at + 1_000 }];
  const { record: _record, ...session } = played;
  expect(share({ ...session, inputs }).included).toEqual(['k8s/settings.yaml']);
}, 120_000);

test('an ignored file is in no Helm release, image or copy', () => {
  const { document, text, included } = share(
    play(
      {
        ...folder,
        'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
        'templates/settings.yaml': settings,
        Dockerfile: 'FROM nginx:1.30-alpine\nCOPY . /srv\n',
        '.dockerignore': 'notes.txt',
      },
      'helm install shop .',
      'docker build -t shop:1 .',
      'grep -r --include=.env --include=Chart.yaml e .',
    ),
  );
  expect(included).toContain('Dockerfile');
  expect(text).toContain('first_deployed');
  expect(text).not.toContain('LEAK');
  expectToOpenAsSaved(document);
}, 120_000);

test('an ignored file that a command needs gets a placeholder, except in work that is marked', () => {
  const played = play(
    {
      ...folder,
      'k8s/secret.yaml':
        '{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {a: LEAK}}',
    },
    'kubectl apply -f k8s',
    'kubectl create secret generic b --from-env-file=.env',
    'rm notes.txt',
  );
  const { document, text, affected, placeholders } = share(played);
  expect({ affected, placeholders }).toEqual({
    affected: [],
    placeholders: ['.env', 'k8s/secret.yaml', 'notes.txt'],
  });
  expect(text).not.toContain('LEAK');
  expectToOpenAsSaved(document);
  expect(share(played, { isExact: true }).included).toEqual([
    '.env',
    'k8s/secret.yaml',
    'k8s/settings.yaml',
  ]);
}, 120_000);

test('an edit of an ignored file is left out too, and a file that a goal looks at is kept', () => {
  const played = play(folder);
  const edit = { type: 'file', path: 'shop/.env', text: 'TOKEN=LEAKedited' } as const;
  const { text, included } = share(
    {
      ...played,
      inputs: [...played.inputs, { at: played.until + 1, input: edit }],
      lesson: { id: 'files', moves: [] },
    },
    { watched: { files: ['shop/k8s/settings.yaml'] } },
  );
  expect(included).toEqual(['k8s/settings.yaml']);
  expect(text).not.toContain('LEAK');
}, 120_000);

test('files that moved to a new cluster are left out, also from the Secrets that moved', () => {
  const played = play(
    { ...folder, 'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n' },
    'helm install shop .',
    'kubectl create secret generic b --from-env-file=.env --save-config',
  );
  const moved = finish(moveWork({ ...played, definition, descriptions }, played.until)).session;
  const { document, affected } = share(moved);
  const { engine } = restoreSession(document, (history) => new HeadlessEngine(history));
  engine.advance(document.until);
  const { text } = share(withSavedState(document, engine));
  expect(affected).toEqual([]);
  expect(text).toContain('first_deployed');
  expect(text).not.toMatch(/LEAK|TEVBS2Vud/);
}, 120_000);
