/** Reads what the cluster view draws of Karmada's objects: members, bindings and policies. */
import type { ApiObject } from '../../api/object.ts';
import type { BindingTarget, CardView } from '../views.ts';

interface Reference {
  readonly kind?: string;
  readonly name?: string;
}

interface KarmadaObject extends ApiObject {
  readonly spec?: {
    readonly taints?: readonly { readonly effect?: string }[];
    readonly resource?: Reference;
    readonly resourceSelectors?: readonly Reference[];
    readonly clusters?: readonly { readonly name?: string; readonly replicas?: number }[];
    readonly gracefulEvictionTasks?: readonly { readonly fromCluster?: string }[];
  };
  readonly status?: {
    readonly conditions?: readonly { readonly type?: string; readonly status?: string }[];
  };
}

/** Whether an object is Karmada's record of a member cluster. */
export const isMemberCluster = ({ kind, apiVersion }: ApiObject): boolean =>
  kind === 'Cluster' && apiVersion.startsWith('cluster.karmada.io/');

/** Returns a list's entries. The user may have replaced the definition, so any value is possible. */
const entriesOf = <T>(list: readonly T[] | undefined): readonly T[] =>
  Array.isArray(list) ? list.filter(Boolean) : [];

const referenceTo = ({ kind, name }: Reference = {}): string => `${kind}/${name}`;

export function karmadaFacts(object: ApiObject): Partial<CardView> {
  const { kind, spec, status } = object as KarmadaObject;
  if (isMemberCluster(object)) {
    const condition = entriesOf(status?.conditions).find(({ type }) => type === 'Ready');
    const ready = String(condition?.status ?? 'Unknown');
    const isEvicting = entriesOf(spec?.taints).some(({ effect }) => effect === 'NoExecute');
    return { note: `Ready=${ready}`, member: { ready, isEvicting } };
  }
  if (!kind.endsWith('ResourceBinding'))
    return { leadsTo: entriesOf(spec?.resourceSelectors).map(referenceTo) };
  const placed = entriesOf(spec?.clusters).map(({ name, replicas }): BindingTarget => ({
    cluster: String(name),
    ...(typeof replicas === 'number' && { replicas }),
  }));
  const leaving = entriesOf(spec?.gracefulEvictionTasks).map(({ fromCluster }): BindingTarget => ({
    cluster: String(fromCluster),
    isLeaving: true,
  }));
  return {
    note: placed.flatMap(({ replicas }) => replicas ?? []).join(' + '),
    leadsTo: [referenceTo(spec?.resource ?? {})],
    targets: [...placed, ...leaving],
  };
}
