/** Tracks how the user has changed the objects that the cluster came with. */
import type { ApiObject } from '../../api/object.ts';
import type { TraceEntry } from '../../kernel/index.ts';
import { recordOf, type WriteRecord } from '../../trace/records.ts';
import type { WorldDefinition } from '../../world/definition.ts';
import { manifestOf, nameOf } from './recorded-object.ts';

type Setup = Pick<WorldDefinition, 'openAt' | 'setup'>;

const systemUser = /^system:(?!serviceaccount:(?!kube-))/;

/** Whether Kubernetes or its installer made a write. minikube installs as `kubernetes-admin`. */
export const isSystemWrite = ({ user, because }: WriteRecord, { setup }: Setup): boolean =>
  systemUser.test(user) ||
  (setup === 'minikube' && user === 'kubernetes-admin') ||
  String(because).startsWith('kubeadm');

export class SystemEdits {
  private readonly definition: Setup;
  /** By uid: the objects as they were when the world opened. */
  private readonly original = new Map<string, ApiObject>();
  /** By uid: the latest writes to those that the user has changed. */
  private readonly latest = new Map<string, WriteRecord>();

  constructor(definition: Setup) {
    this.definition = definition;
  }

  handleEntry(entry: TraceEntry): void {
    const record = recordOf(entry);
    if (record?.type !== 'write') return;
    const { uid, ownerReferences } = record.object.metadata;
    if (entry.at < this.definition.openAt) {
      if (ownerReferences === undefined) this.original.set(uid, record.object);
    } else if (
      this.original.has(uid) &&
      (this.latest.has(uid) || !isSystemWrite(record, this.definition))
    )
      this.latest.set(uid, record);
  }

  /** Returns each edited object's name and changed fields. A later release may change the other fields. */
  list(): [name: string, text: string][] {
    return [...this.latest].flatMap(([uid, { object, verb, clusterName }]): [string, string][] => {
      const name = nameOf({ ...object, ...(clusterName && { cluster: clusterName }) });
      if (verb === 'delete') return [[name, 'deleted']];
      const [before, after] = [fieldsOf(this.original.get(uid) ?? object), fieldsOf(object)];
      const changes = [
        ...[...after].filter((field) => !before.has(field)).map((field) => `+${field}`),
        ...[...before].filter((field) => !after.has(field)).map((field) => `-${keyOf(field)}`),
      ];
      return changes.length === 0 ? [] : [[name, changes.join('\n')]];
    });
  }
}

/** Annotations and the taints of a node's conditions come and go without the user. */
const controllersField = /^\.metadata\.annotations\.|^\.spec\.taints\b.*node\.kubernetes\.io\//;

/** Returns an object's values as `.spec.replicas=2`. A text gives one for each line, and a taint only one. */
function fieldsOf(object: ApiObject): ReadonlySet<string> {
  const flatten = (value: unknown, path: string): string[] => {
    if (typeof value === 'string') return value.split('\n').map((line) => `${path}=${line}`);
    if (typeof value !== 'object' || value === null || path === '.spec.taints[]')
      return [`${path}=${JSON.stringify(value)}`];
    return Object.entries(value).flatMap(([key, each]) =>
      flatten(each, Array.isArray(value) ? `${path}[]` : `${path}.${key}`),
    );
  };
  return new Set(flatten(manifestOf(object), '').filter((field) => !controllersField.test(field)));
}

/** The value that the user replaced may be another one in a later release. */
const keyOf = (field: string): string => field.slice(0, field.indexOf('='));
