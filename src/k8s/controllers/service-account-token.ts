/**
 * Fills Secrets of type kubernetes.io/service-account-token with a token that never expires, and
 * deletes those whose account does not exist. Upstream:
 * pkg/controller/serviceaccount/tokens_controller.go.
 *
 * Simplified (Authentication and authorization): Legacy ServiceAccount tokens are not cleaned up
 * after a year without use.
 */
import { encodeBase64 } from '../../lib/formats/base64.ts';
import { keyOf } from '../../api/object.ts';
import type { Secret } from '../../api/types.gen.ts';
import {
  defineController,
  encodeCertificate,
  type ReconcileResult,
  nothingToDo,
  signToken,
  type ReconcileView,
} from '../client/index.ts';
import type { MakeController } from './options.ts';

const nameKey = 'kubernetes.io/service-account.name';
const uidKey = 'kubernetes.io/service-account.uid';

const isToken = ({ type }: Secret): boolean => type === 'kubernetes.io/service-account-token';

export const serviceAccountTokens: MakeController = ({ rootCa, tokenSigningKey }) => {
  const ca = rootCa ?? encodeCertificate({ commonName: 'kubernetes', organizations: [] });
  return defineController({
    name: 'serviceaccount-token-controller',
    watches: {
      Secret: (secret) => (isToken(secret) ? [keyOf(secret)] : []),
      // Deleting an account also deletes its tokens.
      ServiceAccount: ({ metadata: { name, namespace = '' } }, view) =>
        [...view.of('Secret').inNamespace(namespace)]
          .filter((secret) => isToken(secret) && secret.metadata.annotations?.[nameKey] === name)
          .map(keyOf),
    },
    reconcile: (view, key) => reconcile(view, key, ca, tokenSigningKey),
  });
};

function reconcile(
  view: ReconcileView,
  key: string,
  ca: string,
  signingKey: string,
): ReconcileResult {
  const secret = view.get('Secret', key);
  if (secret === undefined || !isToken(secret)) return nothingToDo;
  const { namespace = '', name, annotations = {} } = secret.metadata;
  if (secret.metadata.deletionTimestamp !== undefined) return nothingToDo;
  const account = view.get('ServiceAccount', `${namespace}/${annotations[nameKey] ?? ''}`);
  const wanted = annotations[uidKey];
  if (account === undefined || (wanted !== undefined && wanted !== account.metadata.uid)) {
    return {
      writes: [
        {
          verb: 'delete',
          kind: 'Secret',
          key,
          accepts: [404],
          because: ['service account {} is not there', annotations[nameKey] ?? ''],
        },
      ],
    };
  }
  const uid = account.metadata.uid ?? '';
  const { data = {} } = secret;
  const encodedCa = encodeBase64(ca);
  const encodedNamespace = encodeBase64(namespace);
  if (
    wanted !== undefined &&
    data['token'] !== undefined &&
    data['ca.crt'] === encodedCa &&
    data['namespace'] === encodedNamespace
  )
    return nothingToDo;
  const claims = 'kubernetes.io/serviceaccount';
  const token =
    data['token'] ??
    encodeBase64(
      signToken(signingKey, {
        iss: claims,
        [`${claims}/namespace`]: namespace,
        [`${claims}/secret.name`]: name,
        [`${claims}/service-account.name`]: account.metadata.name,
        [`${claims}/service-account.uid`]: uid,
        sub: `system:serviceaccount:${namespace}:${account.metadata.name}`,
      }),
    );
  return {
    writes: [
      {
        verb: 'update',
        kind: 'Secret',
        key,
        body: {
          ...secret,
          metadata: { ...secret.metadata, annotations: { ...annotations, [uidKey]: uid } },
          data: { ...data, 'ca.crt': encodedCa, namespace: encodedNamespace, token },
        },
        because: ['service account {} has no token in {}', account.metadata.name, name],
      },
    ],
  };
}
