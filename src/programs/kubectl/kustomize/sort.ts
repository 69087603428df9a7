/**
 * The order of the output: kinds that others need come first, unless `sortOptions` says `fifo`.
 * Follows kustomize api/internal/builtins/SortOrderTransformer.go.
 */
import { cmdError } from '../errors.ts';
import type { Kustomization } from './kustomization.ts';
import { type Gvk, gvkText, isSameGvk } from './resource.ts';

const first = [
  'Namespace',
  'ResourceQuota',
  'StorageClass',
  'CustomResourceDefinition',
  'ServiceAccount',
  'PodSecurityPolicy',
  'Role',
  'ClusterRole',
  'RoleBinding',
  'ClusterRoleBinding',
  'ConfigMap',
  'Secret',
  'Endpoints',
  'Service',
  'LimitRange',
  'PriorityClass',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'Deployment',
  'StatefulSet',
  'CronJob',
  'PodDisruptionBudget',
];
const last = ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'];

/** Sorts the resources according to `sortOptions`. */
export function sortResources<T extends Sortable>(
  list: readonly T[],
  options: Kustomization['sortOptions'] = { order: 'legacy' },
): readonly T[] {
  const { order = '', legacySortOptions } = options;
  if (order !== 'legacy' && order !== 'fifo') {
    throw cmdError("the field 'sortOptions.order' must be one of [fifo, legacy]");
  }
  if (order === 'fifo') {
    if (legacySortOptions === undefined) return list;
    throw cmdError(
      "the field 'sortOptions.legacySortOptions' is set but the selected sort order is " +
        "'fifo', not 'legacy'",
    );
  }
  const { orderFirst = [], orderLast = [] } = legacySortOptions ?? {
    orderFirst: first,
    orderLast: last,
  };
  const rank = (kind: string): number => {
    const early = orderFirst.indexOf(kind);
    return early >= 0 ? early - orderFirst.length : orderLast.indexOf(kind) + 1;
  };
  const compare = (a: Sortable, b: Sortable): number => {
    if (!isSameGvk(a.gvk, b.gvk)) {
      return rank(a.kind) - rank(b.kind) || byText(kindKey(a), kindKey(b));
    }
    return byText(nameKey(a), nameKey(b));
  };
  return list.toSorted(compare);
}

const byText = (a: string, b: string): number => (a === b ? 0 : a < b ? -1 : 1);

function kindKey({ gvk }: Sortable): string {
  return `${gvk.group || '~G'}_${gvk.version || '~V'}_${gvk.kind || '~K'}`;
}

function nameKey({ gvk, namespace, name }: Sortable): string {
  return `${gvkText(gvk)}|${namespace || '~X'}|${name || '~N'}`;
}

interface Sortable {
  readonly gvk: Gvk;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}
