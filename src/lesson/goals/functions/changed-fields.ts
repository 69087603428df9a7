/** Lists the fields in which two versions of an object differ, apart from those that the cluster sets. */
import type { ApiObject } from '../../../api/object.ts';
import { isList, isObject, type Json, type JsonObject } from '../../../lib/json.ts';
import { cleanPath, meaningAt } from '../meaning.ts';
import { currentRevision } from '../../../lib/corrections.ts';

/** The fields that the cluster and its tools maintain, as `KIND PATH`. */
const maintained: readonly RegExp[] = [
  / (?:status|apiVersion)$/,
  /[ .]metadata\.(?!labels|annotations|finalizers|name$)/,
  /\.annotations\[(?:kubectl|deployment|pv|volumes?(?:\.beta)?|node\.alpha|endpoints|batch)\.kubernetes\.io\/(?!default-container)/,
  /\.annotations\[(?:kubernetes\.io\/(?:change-cause|config\.)|deprecated\.daemonset\.|flannel\.alpha\.|metallb\.[\w.]+\/ip-allocated)/,
  /[lL]abels(?:\.controller-uid|\[batch\.kubernetes\.io\/controller-uid\])$/,
  /[ .]spec\.serviceAccount$/,
  /^Pod spec\.(?:nodeName|ephemeralContainers)$/,
  /^Service spec\.clusterIPs$/,
];
/** The fields that the cluster fills in if they are empty. */
const bindings =
  /^PersistentVolume(?: spec\.claimRef|Claim spec\.(?:volumeName|storageClassName))$/;
/** The fields in which `{}` means nothing. In others, such as `podSelector`, it has a meaning. */
const optionalMaps =
  /^(?:metadata|labels|annotations|data|resources|requests|limits|securityContext|nodeSelector|affinity|matchLabels)$/;

export interface FieldChange {
  /** Such as `spec.containers[web].image` or `data[index.html]`. */
  readonly path: string;
  readonly from: Json | undefined;
  readonly to: Json | undefined;
  /** The outermost map around the field that only one version has. */
  readonly within?: string;
}

export function fieldChanges(
  before: ApiObject,
  after: ApiObject,
  startRevision: number = currentRevision,
): FieldChange[] {
  const isSameMeaning = meaningAt(startRevision);
  const compare = (
    a: Json | undefined,
    b: Json | undefined,
    path: string,
    key: string,
    parent: string,
  ): FieldChange[] => {
    const change = { path, from: a, to: b };
    const field = `${before.kind} ${path}`;
    if (a === b || maintained.some((pattern) => pattern.test(field))) return [];
    if (a === undefined && bindings.test(field)) return [];
    if (field === 'Service spec.clusterIP' && a !== 'None' && b !== 'None') return [];
    if (field === 'ClusterRole rules' && 'aggregationRule' in before) return [];
    if (typeof a === 'string' && typeof b === 'string')
      return isSameMeaning(a, b, key, parent) ? [] : [change];
    const [oldList, newList] = [a ?? [], b ?? []];
    if (isList(oldList) && isList(newList)) {
      const lists = [oldList, newList].map((list) =>
        list.filter((item) => !isAddedByCluster(item, key)),
      );
      if (!lists.flat().every(isObject))
        return JSON.stringify(lists[0]) === JSON.stringify(lists[1]) ? [] : [change];
      const [one = {}, other = {}] = keyItems(lists as JsonObject[][]);
      return Object.keys({ ...one, ...other }).flatMap((name) =>
        compare(one[name], other[name], `${path}[${name}]`, '', key),
      );
    }
    const [one, other] = [a ?? {}, b ?? {}];
    if (!isObject(one) || !isObject(other)) return [change];
    const keys = Object.keys({ ...one, ...other });
    if (keys.length === 0) return (a && b) || optionalMaps.test(key) ? [] : [change];
    const changes = keys.flatMap((inner) =>
      compare(one[inner], other[inner], appendKey(path, inner), inner, key),
    );
    return a && b ? changes : changes.map((each) => ({ ...each, within: path }));
  };
  return compare(before as unknown as Json, after as unknown as Json, '', '', '');
}

export const changedFields = (
  before: ApiObject,
  after: ApiObject,
  startRevision?: number,
): string[] => fieldChanges(before, after, startRevision).map(({ path }) => path);

function appendKey(path: string, key: string): string {
  if (/[./]/.test(key)) return `${path}[${key}]`;
  return path === '' ? key : `${path}.${key}`;
}

const textOf = (value: Json | undefined): string => (typeof value === 'string' ? value : '');

function isAddedByCluster(item: Json, list: string): boolean {
  if (!isObject(item)) return list === 'finalizers' && textOf(item).includes('kubernetes.io/');
  if (list === 'taints') return textOf(item['key']).startsWith('node.kubernetes.io/');
  return list.startsWith('volume') && textOf(item['name']).startsWith('kube-api-access-');
}

/** Converts lists to maps: by mount path or name if those are unique, and otherwise by index. */
function keyItems(lists: readonly (readonly JsonObject[])[]): JsonObject[] {
  const nameOf = (item: JsonObject): string =>
    cleanPath(textOf(item['mountPath'])) || textOf(item['name']);
  const areNamed = lists.every(
    (list) => new Set(list.map(nameOf).filter(Boolean)).size === list.length,
  );
  return lists.map((list) =>
    Object.fromEntries(list.map((item, i) => [areNamed ? nameOf(item) : `${i}`, item])),
  );
}
