/** Compares the user's objects and files in a saved state with those of a replay. */
import { isObject } from '../../lib/json.ts';
import type { RecordedObject } from '../session-file.ts';
import { maskGeneratedValues } from '../../lib/output-digest.ts';
import type { UsersState } from './saved-state.ts';
import { isDeepEqual } from '../../api/equal.ts';
import { nameOf } from './recorded-object.ts';

export interface StateDifference {
  readonly what: 'missing' | 'changed' | 'extra' | 'file';
  /** An object's `nameOf`, or a file's path. */
  readonly object: string;
}

/** @param isExpected whether an object that only the replay has is no difference. */
export function compareStates(
  saved: UsersState,
  replayed: UsersState,
  isExpected: (extra: RecordedObject) => boolean = () => false,
): StateDifference[] {
  const differences: StateDifference[] = [];
  const unmatched = new Map(replayed.objects.map((object) => [nameOf(object), object]));
  const absent: string[] = [];
  for (const before of saved.objects) {
    const object = nameOf(before);
    const after = unmatched.get(object);
    unmatched.delete(object);
    if (after === undefined) absent.push(object);
    else if (!isUnchanged(before, after)) differences.push({ what: 'changed', object });
  }
  // A name such as that of a provisioned volume differs with each history.
  for (const object of absent) {
    const masked = maskGeneratedValues(object);
    const renamed =
      masked === object
        ? undefined
        : [...unmatched.keys()].find((name) => maskGeneratedValues(name) === masked);
    if (renamed === undefined) differences.push({ what: 'missing', object });
    else unmatched.delete(renamed);
  }
  for (const [object, extra] of unmatched)
    if (!isExpected(extra)) differences.push({ what: 'extra', object });
  for (const [name, text] of Object.entries(saved.files)) {
    const hasAttributes =
      !saved.attributes || isDeepEqual(saved.attributes[name], replayed.attributes?.[name]);
    if (replayed.files[name] !== text || !hasAttributes)
      differences.push({ what: 'file', object: name });
  }
  return differences;
}

type Compared = RecordedObject & { readonly data?: unknown; readonly type?: string };

/** Whether an object has its saved data, labels and fields. Annotations are mostly the controllers' notes. */
export function isUnchanged(saved: Compared, replayed: Compared): boolean {
  const { data: _, metadata, ...fields } = saved;
  // Helm's release contains times, and the chart's source.
  if (saved.type === 'helm.sh/release.v1')
    return metadata.labels?.['status'] === replayed.metadata.labels?.['status'];
  return (
    dataOf(saved) === dataOf(replayed) &&
    contains(replayed, { ...fields, metadata: { labels: metadata.labels } })
  );
}

const dataOf = ({ data = {} }: Compared): string => JSON.stringify(data).replace(minikubeHosts, '');

/** The block that `minikube start` adds to CoreDNS's ConfigMap, in JSON. Older saved states lack it. */
const minikubeHosts = /hosts \{\\n +[\d.]+ host\.minikube\.internal\\n +fallthrough\\n +\}\\n +/;

/** The API server assigns these. A saved state's book keeps an address that the user typed. */
const assignedFields = new Set(['resourceVersion', 'clusterIP', 'clusterIPs']);

/** Whether a value has everything that was saved. A later release may add defaults and list items. */
function contains(value: unknown, saved: unknown): boolean {
  if (saved === value || saved === undefined || saved === null) return true;
  if (Array.isArray(saved))
    return saved.every(
      (item, i) =>
        Array.isArray(value) &&
        (contains(value[i], item) || value.some((each) => contains(each, item))),
    );
  if (isObject(saved))
    return Object.entries(saved).every(
      ([key, field]) =>
        assignedFields.has(key) || contains(isObject(value) ? value[key] : undefined, field),
    );
  return (
    typeof saved === 'string' &&
    typeof value === 'string' &&
    maskGeneratedValues(saved) === maskGeneratedValues(value)
  );
}
