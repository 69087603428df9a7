import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import { writeTar } from '../../lib/formats/tar-archive.ts';
import { encodeCertificate } from '../../lib/x509/certificate.ts';
import { derivePublicKey, encodePrivateKey } from '../../lib/x509/keys.ts';
import { parseArguments } from '../command.ts';
import { usages } from '../usages.ts';
import { deployWithoutSecrets } from './deploy-without-secrets.ts';
import { readTryOptions } from './options.ts';
import { planDeployment } from './plan.ts';
import { valuesOfSecrets } from './secret-values.ts';
import { tryWordsIn } from './words.ts';

const root = mkdtempSync(path.join(tmpdir(), 'kubarium-secrets-'));
afterAll(() => rmSync(root, { recursive: true }));

const base64 = (text: string): string => Buffer.from(text).toString('base64');

/** Returns a text with everything in it that base64 and gzip hide. */
function reveal(text: string, depth = 4): string {
  if (depth === 0) return text;
  const words = text.replaceAll(/\\+n/g, ' ').match(/[\w+/-]{8,}/g) ?? [];
  const hidden = [...new Set(words)].map((word) => {
    const bytes = Buffer.from(word, 'base64');
    return (word.startsWith('H4sI') ? gunzipSync(bytes) : bytes).toString();
  });
  return `${text}\n${reveal(hidden.join('\n'), depth - 1)}`;
}

async function tryFolder(files: Record<string, string | Uint8Array>, ...flags: string[]) {
  const folder = path.join(mkdtempSync(path.join(root, 'case-')), 'shop');
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  const argv = [folder, '--world', 'one-node@1.37', ...flags];
  const options = readTryOptions(parseArguments(usages.try, argv));
  const safe = deployWithoutSecrets(await planDeployment(options), options.world, tryWordsIn('en'));
  const { plan, played, secrets, log, failure } = safe.deployed;
  const printed = safe.hide([...log, ...plan.commands, `${failure}`]);
  return {
    isShareable: safe.isShareable,
    failure,
    paths: plan.files.map((file) => file.path.replace('shop/', '')).sort(),
    values: Object.fromEntries(valuesOfSecrets(secrets).map(({ key, value }) => [key, value])),
    written: reveal(JSON.stringify([safe.isShareable && played.recordedSession(), printed])),
  };
}

const web = (container = '', image = 'jane/web:1'): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: app
          image: ${image}
          envFrom: [{secretRef: {name: db}}]
          ${container}
`;
const secret = (fields: string): string =>
  `apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n${fields}\n`;
const strayFiles = {
  '.gitignore': '.env\n*.key\nvalues-secret.yaml\n',
  '.env': 'STRIPE=LEAKenv\n',
  'tls.key': 'LEAKkey',
  'values-secret.yaml': 'other: LEAKvalues\n',
  'notes.txt': 'LEAKnotes',
};

test('manifests lose every form of their Secrets’ values, and keep the address of a Service', async () => {
  const wrapped = base64(`LEAK${'wrapped-'.repeat(12)}`).replace(/.{60}/g, '$&\n    ');
  const { written, paths, values, failure } = await tryFolder({
    ...strayFiles,
    'k8s/web.yaml': web(
      `env: [{name: URL, value: "postgres://app:LEAK%40pw1@postgres/shop"}, {name: AUTH, value: ${base64('me:LEAK@pw1')}}]`,
    ),
    'k8s/db.yaml':
      `{apiVersion: v1, kind: Service, metadata: {name: postgres}, spec: {ports: [{port: 5432}]}}
---
# It was LEAKold until May.
${secret(`data:
  PASSWORD: ${base64('LEAK@pw1')} # LEAK@pw1
  ADMIN_PASSWORD: ${base64('postgres')}
  LONG: |
    ${wrapped}
stringData:
  HOST: postgres
  PIN: "1"
  SAME: LEAK@pw1
  ESCAPED: "L\\x45AK \\"quoted\\""
  DSN: postgres://app:LEAKdsn@postgres:5432/shop
  app.ini: |
    [mail]
    login = LEAKini`)}`.replaceAll('\n', '\r\n'),
    'k8s/list.json': JSON.stringify({
      apiVersion: 'v1',
      kind: 'List',
      items: [
        {
          ...{ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'pull' } },
          type: 'kubernetes.io/dockerconfigjson',
          data: {
            '.dockerconfigjson': base64(
              `{"auths":{"r.example":{"auth":"${base64('me:LEAKpull')}"}}}`,
            ),
          },
        },
      ],
    }),
    'k8s/windows.yaml': Buffer.from(
      `\ufeff${secret('stringData: {WIDE: LEAKwide}').replace('db', 'wide')}`,
      'utf16le',
    ),
  });
  expect(failure).toBeUndefined();
  expect(written.match(/.{0,30}LEAK.{0,30}/g)).toBeNull();
  expect(paths).toEqual(['k8s/db.yaml', 'k8s/list.json', 'k8s/web.yaml', 'k8s/windows.yaml']);
  expect(values).toMatchObject({
    SAME: values['PASSWORD'],
    ADMIN_PASSWORD: expect.stringMatching(/^placeholder/),
    PIN: expect.not.stringMatching(/^1$/),
    HOST: 'postgres',
    DSN: expect.stringMatching(/^postgres:\/\/\w+:placeholder\d+@postgres:5432\/shop$/),
  });
}, 120_000);

test('a chart keeps only the files that its templates use, and no value of --set or of its values', async () => {
  const entry = (name: string, text: string) =>
    ({ name, text, type: 'file', mode: 0o644, time: 0 }) as const;
  const { written, paths, values } = await tryFolder(
    {
      ...strayFiles,
      'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
      'values.yaml':
        'db:\n  password: LEAKdefault\n  first: LEAKjoined1\n  pw: web\nsmtp: {password: LEAKunused}\n',
      'values-prod.yaml': 'db: {password: LEAKprod}\n',
      'files/licence.txt': 'LEAKlicence\n',
      'templates/web.yaml': web(),
      'templates/secret.yaml': secret(`data:
  PASSWORD: {{ .Values.db.password | b64enc }}
  ROOT_PASSWORD: {{ .Values.db.pw | b64enc }}
  JOINED: {{ printf "id-%s-x" .Values.db.first | b64enc }}
  LICENCE: {{ .Files.Get "files/licence.txt" | b64enc }}
  FIXED: {{ "LEAKfixed" | b64enc }}
  RANDOM_PASSWORD: {{ randAlphaNum 16 | b64enc }}`),
      'charts/mail-1.0.0.tgz': gzipSync(
        writeTar([
          entry('mail/Chart.yaml', 'apiVersion: v2\nname: mail\nversion: 1.0.0\n'),
          entry('mail/templates/s.yaml', secret('stringData: {MAIL: LEAKmail}').replace('db', 'm')),
        ]),
      ),
    },
    '--set',
    "db.password=LEAK's set",
  );
  expect(written.match(/.{0,30}LEAK.{0,30}/g)).toBeNull();
  expect(written).toContain('helm.sh/release.v1');
  expect(values['ROOT_PASSWORD']).toMatch(/^placeholder/);
  expect(paths).toEqual([
    'Chart.yaml',
    'charts/mail-1.0.0.tgz',
    'files/licence.txt',
    'templates/secret.yaml',
    'templates/web.yaml',
    'values.yaml',
  ]);
}, 120_000);

test('a generator’s ignored files get placeholders, and a build copies no ignored file', async () => {
  const { written, paths } = await tryFolder({
    ...strayFiles,
    Dockerfile: 'FROM nginx:1.30-alpine\nCOPY . /srv\n',
    '.dockerignore': 'notes.txt\n',
    'k8s/.gitignore': 'db.env\n',
    'k8s/db.env': '# LEAKcomment\nPASSWORD=LEAKenvs\nUSER=web\n',
    'k8s/api.key': 'LEAKfile',
    'k8s/web.yaml': web('', 'shop:1'),
    'k8s/kustomization.yaml': `resources: [web.yaml]
secretGenerator:
  - {name: db, envs: [db.env], files: [api.key], literals: [ONE="LEAKliteral"]}`,
  });
  expect(written.match(/.{0,30}LEAK.{0,30}/g)).toBeNull();
  expect(written).toContain('docker build');
  expect(paths).toContain('k8s/db.env');
  expect(paths).not.toContain('.env');
}, 120_000);

test('a script still creates a TLS Secret, without the real key', async () => {
  const key = 'LEAK private key';
  const { written, failure, isShareable } = await tryFolder(
    {
      'tls.key': encodePrivateKey(key),
      'tls.crt': encodeCertificate({
        commonName: 'a',
        organizations: [],
        key: derivePublicKey(key),
      }),
      'web.yaml': web(),
      'up.sh': `kubectl create secret tls site --cert tls.crt --key tls.key
kubectl create secret generic db --from-literal=a=LEAKscript
kubectl apply -f web.yaml`,
    },
    '--script',
    'up.sh',
  );
  expect({ failure, isShareable }).toEqual({ failure: undefined, isShareable: true });
  expect(written.match(/.{0,30}LEAK.{0,30}/g)).toBeNull();
}, 120_000);

test('an error does not repeat the value of a Secret that was refused', async () => {
  const { written, failure } = await tryFolder(
    { 'up.sh': 'cat db.yaml\nkubectl apply -f db.yaml', 'db.yaml': secret('data: {a: LEAK_b64!}') },
    '--script',
    'up.sh',
  );
  expect(`${failure}`).toContain('illegal base64');
  expect(written.match(/.{0,30}LEAK.{0,30}/g)).toBeNull();
}, 120_000);

test('an application that works only with its real values is tested, but not saved', async () => {
  const { isShareable, failure } = await tryFolder(
    {
      'web.yaml': web(),
      'key.txt': 'LEAKexact',
      'up.sh': `kubectl create secret generic db --from-file=key.txt
test "$(cut -c1-3 key.txt)" = LEA
kubectl apply -f web.yaml`,
    },
    '--script',
    'up.sh',
  );
  expect({ failure, isShareable }).toEqual({ failure: undefined, isShareable: false });
}, 120_000);
