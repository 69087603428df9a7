/** The function `isReady`: whether a workload is completely rolled out, or another object is ready. */
import type { ApiObject } from '../../../api/object.ts';
import { toApiObject } from '../values.ts';
import type { FieldMismatch, LessonFunction } from './lesson-function.ts';

interface Workload extends ApiObject {
  readonly spec?: { readonly replicas?: number };
  readonly status?: Readonly<Record<string, unknown>>;
}

/** The fields of the status that equal the desired number of Pods after a rollout. */
const countFields: Readonly<Record<string, readonly string[]>> = {
  Deployment: ['updatedReplicas', 'readyReplicas', 'replicas'],
  StatefulSet: ['updatedReplicas', 'readyReplicas', 'replicas'],
  ReplicaSet: ['readyReplicas', 'replicas'],
  ReplicationController: ['readyReplicas', 'replicas'],
  DaemonSet: ['updatedNumberScheduled', 'numberReady'],
};

export const readinessFunctions: readonly LessonFunction[] = [
  {
    name: 'isReady',
    signatures: ['(dyn): bool', '(dyn, int): bool'],
    call: (_, value: unknown, count?: bigint) =>
      value !== null && findMismatch(value, count) === undefined,
    explain: findMismatch,
  },
];

function findMismatch(value: unknown, count?: bigint): FieldMismatch | undefined {
  const object: Workload = toApiObject(value);
  const found = requirementsOf(object, count).find(([, actual, want]) => actual !== want);
  return found && { field: found[0], actual: found[1], want: found[2] };
}

type Requirement = readonly [field: string, actual: unknown, want: unknown];

function requirementsOf(
  { kind, metadata, spec, status = {} }: Workload,
  count?: bigint,
): Requirement[] {
  const exists: Requirement = ['metadata.deletionTimestamp', metadata.deletionTimestamp, undefined];
  const counted = (field: string, want: unknown): Requirement => [
    `status.${field}`,
    status[field] ?? 0,
    want,
  ];
  const fields = countFields[kind];
  if (fields === undefined) {
    const type = kind === 'Job' ? 'Complete' : 'Ready';
    const conditions = (status['conditions'] ?? []) as readonly Readonly<Record<string, string>>[];
    const actual = conditions.find((each) => each['type'] === type)?.['status'];
    return [
      exists,
      [`status.conditions[${type}]`, actual, 'True'],
      ...(count === undefined ? [] : [counted('succeeded', Number(count))]),
    ];
  }
  const [field, desired] =
    kind === 'DaemonSet'
      ? counted('desiredNumberScheduled', 0)
      : (['spec.replicas', spec?.replicas] as const);
  return [
    exists,
    [field, desired, count === undefined ? desired || '≥ 1' : Number(count)],
    ...fields.map((each) => counted(each, desired)),
    counted('observedGeneration', metadata.generation),
  ];
}
