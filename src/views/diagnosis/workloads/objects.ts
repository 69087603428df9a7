/** Lookups and findings that several of the workloads' rules share. */
import type { ApiObject } from '../../../api/object.ts';
import type { Container, ContainerStatus, Pod } from '../../../api/types.gen.ts';
import { FixedView } from '../../../k8s/client/view.ts';
import { controllerRefOf } from '../../../k8s/controllers/owner.ts';
import { isInfrastructureNamespace } from '../../reference-views.ts';
import type { Cause, RuleFinding } from '../diagnosis.ts';
import { describeCommand, type Examination, namespaceFlag } from '../examination.ts';
import { isBuiltIn, listAll, workloadOf } from '../objects.ts';
import type { Origin } from './causes.ts';
import type { ContainerRun } from './runtime-reader.ts';

/** A symptom without a certain cause counts after this many simulated ms. */
export const patienceMs = 10_000;
const maxQuoteLength = 140;

/** A container with its Pod and its status. */
export interface PodContainer {
  readonly pod: Pod;
  readonly spec: Container;
  readonly status: ContainerStatus;
}

/** Shortens a message to one line without backquotes, which would end its code span. */
export function quote(text = ''): string {
  const line = text
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .replaceAll('`', "'")
    .trim();
  return line.length > maxQuoteLength ? `${line.slice(0, maxQuoteLength)}…` : line;
}

/** Reports a cause that `kubectl describe` reveals. */
export const described = (object: ApiObject, cause: Cause): RuleFinding[] => [
  { cause, command: describeCommand(object) },
];

/** Reports a cause that is one field of an object's spec. */
export const fieldFinding = (
  { kind, metadata }: ApiObject,
  field: string,
  cause: Cause,
): RuleFinding[] => [
  {
    cause,
    command: `kubectl get ${kind.toLowerCase()} ${metadata.name}${namespaceFlag(metadata.namespace)} -o yaml | grep ' ${field}:'`,
  },
];

export const unknownCause = (object: ApiObject, message?: string): RuleFinding[] =>
  described(object, { is: 'unknown', message: quote(message) });

export const asFacts = (findings: readonly RuleFinding[]): RuleFinding[] =>
  findings.map((finding) => ({ ...finding, mayBeIntended: true }));

export const logsCommand = ({ pod: { metadata }, spec }: PodContainer): string =>
  `kubectl logs ${metadata.name} -c ${spec.name}${namespaceFlag(metadata.namespace)}`;

export function originOf(object: ApiObject, examination: Examination): Origin {
  const workload = workloadOf(object, examination);
  // A custom resource's controller would undo a change of the workload.
  const owner = examination.cluster.objects.get(controllerRefOf(workload)?.uid ?? '');
  const { kind, metadata } = owner && !isBuiltIn(owner) ? owner : workload;
  return { ownerKind: kind, owner: metadata.name };
}

/** Whether an object was created or written in or after the second of a timestamp. */
export const isChangedSince = (
  { metadata }: ApiObject,
  timestamp: string | undefined,
  { observer, world }: Examination,
): boolean =>
  world.epoch + (observer.causes.get(metadata.uid)?.at(-1)?.at ?? 0) >= Date.parse(timestamp ?? '');

function indexDependents(examination: Examination): ReadonlyMap<string, readonly ApiObject[]> {
  const index = new Map<string, ApiObject[]>();
  for (const object of ['Pod', 'ReplicaSet', 'Job'].flatMap((kind) => listAll(examination, kind))) {
    const uid = controllerRefOf(object)?.uid ?? '';
    if (index.get(uid)?.push(object) === undefined) index.set(uid, [object]);
  }
  return index;
}

/** Returns the Pods, ReplicaSets or Jobs that an object controls. */
export const dependentsOf = <T extends ApiObject>(
  owner: ApiObject,
  kind: string,
  examination: Examination,
): T[] =>
  (examination.once(indexDependents).get(owner.metadata.uid) ?? []).filter(
    (one) => one.kind === kind,
  ) as T[];

/** Returns the objects besides Pods and nodes that the scheduler and the volume binder read. */
export const placementView = ({ cluster }: Examination): FixedView =>
  new FixedView(
    [
      'Namespace',
      'Service',
      'ReplicaSet',
      'PersistentVolume',
      'PersistentVolumeClaim',
      'StorageClass',
    ]
      .flatMap((kind) => [...cluster.of(kind).values()])
      .filter((object) => isBuiltIn(object) || object.apiVersion === 'storage.k8s.io/v1'),
  );

/** Asks a Pod's node about one run of a container. */
export async function queryRun(
  pod: Pod,
  id: string | undefined,
  { world, observer }: Pick<Examination, 'world' | 'observer'>,
): Promise<ContainerRun> {
  const details = await world.queryMachine(observer.machineOf(pod), {
    type: 'container-run',
    id: id ?? '',
  });
  return details?.run ?? { lines: [], dataPaths: [] };
}

/** Whether an object belongs to a new add-on, which creates some of its Secrets itself. */
export const isBeingInstalled = ({ metadata }: ApiObject, examination: Examination): boolean =>
  isInfrastructureNamespace(metadata.namespace ?? '') &&
  examination.since(metadata.creationTimestamp) < 120_000;
