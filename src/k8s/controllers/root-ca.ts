/**
 * Publishes the cluster's CA as the ConfigMap kube-root-ca.crt in every namespace. Pods use it to
 * verify the API server. Upstream: pkg/controller/certificates/rootcacertpublisher/publisher.go.
 */
import { isDeepEqual } from '../../api/equal.ts';
import { keyOf } from '../../api/object.ts';
import {
  defineController,
  encodeCertificate,
  nothingToDo,
  type ReconcileView,
} from '../client/index.ts';
import type { MakeController } from './options.ts';

const name = 'kube-root-ca.crt';
const description =
  'Contains a CA bundle that can be used to verify the kube-apiserver when ' +
  'using internal endpoints such as the internal service IP or kubernetes.default.svc. ' +
  'No other usage is guaranteed across distributions of Kubernetes clusters.';

export const rootCaController: MakeController = ({ rootCa }) => {
  const text = rootCa ?? encodeCertificate({ commonName: 'kubernetes', organizations: [] });
  return defineController({
    name: 'root-ca-certificate-publisher-controller',
    watches: {
      Namespace: ({ metadata }) => [metadata.name],
      ConfigMap: ({ metadata }) => (metadata.name === name ? [metadata.namespace ?? ''] : []),
    },
    reconcile: (view, namespace) => reconcile(view, namespace, text),
  });
};

function reconcile(view: ReconcileView, namespace: string, text: string) {
  const object = view.get('Namespace', namespace);
  if (object === undefined || object.metadata.deletionTimestamp !== undefined) return nothingToDo;
  const current = view.get('ConfigMap', `${namespace}/${name}`);
  const data = { 'ca.crt': text };
  const annotations = { 'kubernetes.io/description': description };
  if (current === undefined) {
    const metadata = { name, namespace, annotations };
    return {
      writes: [
        {
          verb: 'create',
          kind: 'ConfigMap',
          key: `${namespace}/${name}`,
          body: { apiVersion: 'v1', kind: 'ConfigMap', metadata, data },
          accepts: [409],
          because: ['namespace {} has no root CA', namespace],
        },
      ] as const,
    };
  }
  if (isDeepEqual(current.data, data)) return nothingToDo;
  return {
    writes: [
      {
        verb: 'update',
        kind: 'ConfigMap',
        key: keyOf(current),
        body: { ...current, data },
        because: ['somebody changed the root CA of {}', namespace],
      },
    ] as const,
  };
}
