/**
 * Every namespace has a ServiceAccount named default; Pods that name none get it.
 * Upstream: pkg/controller/serviceaccount/serviceaccounts_controller.go.
 */
import {
  defineController,
  type ReconcileResult,
  nothingToDo,
  type ReconcileView,
} from '../client/index.ts';

export const serviceAccountController = defineController({
  name: 'serviceaccount-controller',
  watches: {
    Namespace: ({ metadata }) => [metadata.name],
    ServiceAccount: ({ metadata }) =>
      metadata.name === 'default' ? [metadata.namespace ?? ''] : [],
  },
  reconcile,
});

function reconcile(view: ReconcileView, namespace: string): ReconcileResult {
  const object = view.get('Namespace', namespace);
  if (object === undefined || object.metadata.deletionTimestamp !== undefined) return nothingToDo;
  if (view.get('ServiceAccount', `${namespace}/default`) !== undefined) return nothingToDo;
  return {
    writes: [
      {
        verb: 'create',
        kind: 'ServiceAccount',
        key: `${namespace}/default`,
        body: {
          apiVersion: 'v1',
          kind: 'ServiceAccount',
          metadata: { name: 'default', namespace },
        },
        accepts: [409],
        because: ['namespace {} has no default service account', namespace],
      },
    ],
  };
}
