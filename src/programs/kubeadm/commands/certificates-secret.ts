/**
 * The phase `upload-certs`: stores the certificates that control planes share in a Secret, which is
 * encrypted with one key and deleted after two hours. Follows cmd/kubeadm/app/phases/copycerts.
 */
import { decodeBase64, encodeBase64 } from '../../../lib/formats/base64.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { sha256 } from '../../../lib/hashes/sha256.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type ClientConfig, credentialPaths } from '../../../k8s/client/index.ts';
import { tokenSecret } from '../phases/bootstrap-token.ts';
import { kubeconfigPath } from '../phases/kubeconfigs.ts';
import { clusterBinding, group } from '../../../api/object-builders.ts';
import {
  sendRequest,
  type KubeadmCall,
  loadKubeconfig,
  errorMessageOf,
  KubeadmError,
} from './call.ts';
import { createAll } from './create.ts';
import type { InitContext } from './init-context.ts';
import { randomToken } from './token.ts';
import type { Phase } from './workflow.ts';

const name = 'kubeadm-certs';
const twoHoursMs = 7_200_000;

/** The shared files, relative to the certificates directory. */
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

/** Returns a random key: 32 bytes in hex. */
export const randomCertificateKey = ({ process }: KubeadmCall): string =>
  Array.from({ length: 64 }, () => process.random.below(16).toString(16)).join('');

/** A toy cipher that shifts each character by an amount derived from the key. -1 decrypts. */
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
      call.println('[upload-certs] Skipping phase. Please see --upload-certs');
      return;
    }
    const key = context.certificateKey ?? randomCertificateKey(call);
    context.certificateKey = key;
    call.println(
      `[upload-certs] Storing the certificates in Secret "${name}" in the "kube-system" Namespace`,
    );
    const config = loadKubeconfig(call, kubeconfigPath('admin'));
    const owner = yield* createOwnerToken(call, config);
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
    if (!call.boolFlag('skip-certificate-key-print')) {
      call.println(`[upload-certs] Using certificate key:\n${key}`);
    }
  },
};

/** The phase `download-certs` of a joining control plane. It does nothing without a key. */
export function* downloadCertificates({ call, cluster, certificateKey }: InitContext): Coroutine {
  if (certificateKey === undefined) return;
  const place = 'in the "kube-system" Namespace';
  call.println(`[download-certs] Downloading the certificates in Secret "${name}" ${place}`);
  const path = `/api/v1/namespaces/kube-system/secrets/${name}`;
  const found = yield* sendRequest(call, loadKubeconfig(call, credentialPaths.bootstrap), {
    method: 'GET',
    path,
  });
  if (found.status !== 200) {
    const why =
      found.status === 404
        ? `Secret "${name}" was not found ${place}. This Secret might have expired. Please, run ` +
          '`kubeadm init phase upload-certs --upload-certs` on a control plane to generate a new one'
        : errorMessageOf(found);
    throw new KubeadmError(`error downloading certs: error downloading the secret: ${why}`);
  }
  const { data = {} } = found.body as { readonly data?: Readonly<Record<string, string>> };
  const decrypt = (file: string) =>
    cipher(decodeBase64(data[file.replace('/', '-')] ?? '') ?? '', certificateKey, -1);
  if (!decrypt('ca.crt').startsWith('-----BEGIN')) {
    throw new KubeadmError(
      'error downloading certs: error decoding secret data with provided key: ' +
        'cipher: message authentication failed',
    );
  }
  const folder = cluster.certificatesDir;
  call.println(`[download-certs] Saving the certificates to the folder: "${folder}"`);
  for (const file of shared) {
    call.write(`${folder}/${file}`, decrypt(file), file.endsWith('.key') ? 0o600 : 0o644);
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

/** Creates a token that expires in two hours. Returns an owner reference to it for the Secret. */
function* createOwnerToken(call: KubeadmCall, config: ClientConfig): Coroutine<JsonObject> {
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
  const { body } = yield* sendRequest(call, config, { method: 'GET', path });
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
