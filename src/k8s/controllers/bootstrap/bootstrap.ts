/**
 * The bootstrap token controllers: one deletes expired tokens, and the other signs cluster-info in
 * kube-public with each token, so that a joining node can trust it. Upstream:
 * pkg/controller/bootstrap (tokencleaner.go, bootstrapsigner.go, jws.go).
 */
import { isDeepEqual } from '../../../api/equal.ts';
import { decodeBase64 } from '../../../lib/formats/base64.ts';
import { keyOf } from '../../../api/object.ts';
import type { Secret } from '../../../api/types.gen.ts';
import { parseTime } from '../../../kernel/calendar.ts';
import {
  defineController,
  type ReconcileResult,
  nothingToDo,
  type ReconcileView,
} from '../../client/index.ts';
import { detachedSignature } from './jws.ts';

const tokenType = 'bootstrap.kubernetes.io/token';
const infoKey = 'kube-public/cluster-info';
const signaturePrefix = 'jws-kubeconfig-';

const isToken = ({ type, metadata }: Secret): boolean =>
  type === tokenType && metadata.namespace === 'kube-system';
const field = ({ data }: Secret, name: string): string => decodeBase64(data?.[name] ?? '') ?? '';

/** Returns a token's expiry time, or undefined if it never expires. */
const expiryOf = (secret: Secret): number | undefined => {
  const text = field(secret, 'expiration');
  return text === '' ? undefined : (parseTime(text) ?? 0);
};

export const tokenCleaner = defineController({
  name: 'token-cleaner',
  workers: 1,
  watches: { Secret: (secret) => (isToken(secret) ? [keyOf(secret)] : []) },
  reconcile: (view: ReconcileView, key: string): ReconcileResult => {
    const secret = view.get('Secret', key);
    const end = secret === undefined ? undefined : expiryOf(secret);
    if (end === undefined) return nothingToDo;
    if (end > view.nowMs) return { writes: [], requeueAfterMs: end - view.nowMs };
    return {
      writes: [
        {
          verb: 'delete',
          kind: 'Secret',
          key,
          accepts: [404],
          because: ['the token has expired'],
        },
      ],
    };
  },
});

export const bootstrapSigner = defineController({
  name: 'bootstrap-signer',
  workers: 1,
  watches: {
    ConfigMap: (map) => (keyOf(map) === infoKey ? [infoKey] : []),
    Secret: (secret) => (isToken(secret) ? [infoKey] : []),
  },
  reconcile: (view: ReconcileView): ReconcileResult => {
    const map = view.get('ConfigMap', infoKey);
    const kubeconfig = map?.data?.['kubeconfig'];
    if (map === undefined || kubeconfig === undefined) return nothingToDo;
    const data: Record<string, string> = {};
    for (const [name, text] of Object.entries(map.data ?? {})) {
      if (!name.startsWith(signaturePrefix)) data[name] = text;
    }
    for (const secret of view.of('Secret').inNamespace('kube-system')) {
      if (!isToken(secret) || field(secret, 'usage-bootstrap-signing') !== 'true') continue;
      const [id, tokenSecret] = [field(secret, 'token-id'), field(secret, 'token-secret')];
      const end = expiryOf(secret);
      if (id === '' || tokenSecret === '' || (end !== undefined && end <= view.nowMs)) continue;
      data[`${signaturePrefix}${id}`] = detachedSignature(kubeconfig, id, tokenSecret);
    }
    if (isDeepEqual(data, map.data)) return nothingToDo;
    return {
      writes: [
        {
          verb: 'update',
          kind: 'ConfigMap',
          key: infoKey,
          body: { ...map, data },
          because: ['the bootstrap tokens have changed'],
        },
      ],
    };
  },
});
