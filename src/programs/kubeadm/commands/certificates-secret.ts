/**
 * The phase `upload-certs`: what all control planes must have in common goes into a Secret, which
 * one key opens and which is gone after two hours. Follows cmd/kubeadm/app/phases/copycerts.
 */
import { decodeBase64, encodeBase64 } from '../../../lib/base64.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { sha256 } from '../../../lib/sha256.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type ClientConfig, credentialPaths } from '../../../k8s/client/index.ts';
import { tokenSecret } from '../phases/bootstrap-token.ts';
import { kubeconfigPath } from '../phases/kubeconfigs.ts';
import { clusterBinding, group } from '../../../api/object-builders.ts';
import { ask, type Call, configOf, messageOf, Refusal } from './call.ts';
import { createAll } from './create.ts';
import type { InitContext } from './init-context.ts';
import { randomToken } from './token.ts';
import type { Phase } from './workflow.ts';

const name = 'kubeadm-certs';
const twoHoursMs = 7_200_000;

/** In the folder of certificates. */
const shared = [
  'ca.crt',
  'ca.key',
  'sa.pub',
  'sa.key',
  'front-proxy-ca.crt',
  'front-proxy-ca.key',
  'etcd/ca.crt',
  'etcd/ca.key',
];

export const certificateKeyOf = ({
  uploadsCertificates,
  certificateKey,
}: InitContext): string | undefined => (uploadsCertificates ? certificateKey : undefined);

/** 32 bytes, in hex. */
export const randomCertificateKey = ({ process }: Call): string =>
  Array.from({ length: 64 }, () => process.site.random.below(16).toString(16)).join('');

/** Every letter moves by what the key says: who has the key can move it back. */
function cipher(text: string, key: string, direction: 1 | -1 = 1): string {
  const steps = [...sha256(key)].flatMap((word) => [24, 16, 8, 0].map((by) => (word >>> by) & 63));
  return Array.from(text, (letter, i) =>
    String.fromCharCode(letter.charCodeAt(0) + direction * (steps[i % steps.length] ?? 0)),
  ).join('');
}

export const uploadCertsPhase: Phase<InitContext> = {
  name: 'upload-certs',
  *run(context) {
    const { call, cluster } = context;
    if (!context.uploadsCertificates) {
      call.say('[upload-certs] Skipping phase. Please see --upload-certs');
      return;
    }
    const key = context.certificateKey ?? randomCertificateKey(call);
    context.certificateKey = key;
    call.say(
      `[upload-certs] Storing the certificates in Secret "${name}" in the "kube-system" Namespace`,
    );
    const config = configOf(call, kubeconfigPath('admin'));
    const owner = yield* shortToken(call, config);
    const data = Object.fromEntries(
      shared.map((file) => [
        file.replace('/', '-'),
        encodeBase64(cipher(call.read(`${cluster.certificatesDir}/${file}`) ?? '', key)),
      ]),
    );
    yield* createAll(
      call,
      config,
      [
        {
          apiVersion: 'v1',
          kind: 'Secret',
          metadata: { name, namespace: 'kube-system', ownerReferences: [owner] },
          type: 'Opaque',
          data,
        },
        ...readers,
      ],
      ['kubeadm init: {}', 'upload-certs'],
    );
    if (!call.is('skip-certificate-key-print')) {
      call.say(`[upload-certs] Using certificate key:\n${key}`);
    }
  },
};

/** The phase `download-certs` of a control plane that joins; nothing without a key. */
export function* downloadCertificates({ call, cluster, certificateKey }: InitContext): Coroutine {
  if (certificateKey === undefined) return;
  const place = 'in the "kube-system" Namespace';
  call.say(`[download-certs] Downloading the certificates in Secret "${name}" ${place}`);
  const path = `/api/v1/namespaces/kube-system/secrets/${name}`;
  const found = yield* ask(call, configOf(call, credentialPaths.bootstrap), {
    method: 'GET',
    path,
  });
  if (found.status !== 200) {
    const why =
      found.status === 404
        ? `Secret "${name}" was not found ${place}. This Secret might have expired. Please, run ` +
          '`kubeadm init phase upload-certs --upload-certs` on a control plane to generate a new one'
        : messageOf(found);
    throw new Refusal(`error downloading certs: error downloading the secret: ${why}`);
  }
  const { data = {} } = found.body as { readonly data?: Readonly<Record<string, string>> };
  const opened = (file: string) =>
    cipher(decodeBase64(data[file.replace('/', '-')] ?? '') ?? '', certificateKey, -1);
  if (!opened('ca.crt').startsWith('-----BEGIN')) {
    throw new Refusal(
      'error downloading certs: error decoding secret data with provided key: ' +
        'cipher: message authentication failed',
    );
  }
  const folder = cluster.certificatesDir;
  call.say(`[download-certs] Saving the certificates to the folder: "${folder}"`);
  for (const file of shared) {
    call.write(`${folder}/${file}`, opened(file), file.endsWith('.key') ? 0o600 : 0o644);
  }
}

const rbac = 'rbac.authorization.k8s.io';
const roleName = 'kubeadm:kubeadm-certs';
const readers: readonly JsonObject[] = [
  {
    apiVersion: `${rbac}/v1`,
    kind: 'Role',
    metadata: { name: roleName, namespace: 'kube-system' },
    rules: [{ apiGroups: [''], resourceNames: [name], resources: ['secrets'], verbs: ['get'] }],
  },
  {
    ...clusterBinding(roleName, '', group('system:bootstrappers:kubeadm:default-node-token')),
    kind: 'RoleBinding',
    metadata: { name: roleName, namespace: 'kube-system' },
    roleRef: { apiGroup: rbac, kind: 'Role', name: roleName },
  },
];

/** The Secret belongs to a token that lives two hours, and goes with it. */
function* shortToken(call: Call, config: ClientConfig): Coroutine<JsonObject> {
  const [id = '', secret = ''] = randomToken(call.process).split('.');
  const token = {
    id,
    secret,
    ttlMs: twoHoursMs,
    description: 'Proxy for managing TTL for the kubeadm-certs secret',
    usages: [],
    groups: [],
  };
  const object = tokenSecret(token, call.process.site.clock);
  yield* createAll(call, config, [object], ['kubeadm init: {}', 'upload-certs']);
  const path = `/api/v1/namespaces/kube-system/secrets/bootstrap-token-${id}`;
  const { body } = yield* ask(call, config, { method: 'GET', path });
  const { uid } = (body as { metadata: { uid: string } }).metadata;
  const known = (object['metadata'] as { name: string }).name;
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    name: known,
    uid,
    blockOwnerDeletion: true,
    controller: true,
  };
}
