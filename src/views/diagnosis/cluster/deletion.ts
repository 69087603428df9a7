/** Finds what a deleted object is still waiting for. */
import { type ApiObject, keyOf } from '../../../api/object.ts';
import type { Namespace, PersistentVolume, Pod } from '../../../api/types.gen.ts';
import {
  claimFinalizer,
  claimsOf,
  volumeFinalizer,
} from '../../../k8s/controllers/persistent-volume/protection.ts';
import { describeCommand, type Examination, type Findings, namespaceFlag } from '../examination.ts';
import { followFirst } from '../findings.ts';
import { isBuiltIn, listAll } from '../objects.ts';
import { followComponent } from './waiting.ts';

/** The simulated ms in which a controller reacts to a deletion. */
const reactionMs = 3_000;
/** The simulated ms that a cleanup takes, if it waits for the default grace period of Pods. */
const cleanupMs = 40_000;
/** The finalizers that Kubernetes' own controllers and CSI's sidecars remove. */
const ownFinalizers =
  /^(orphan|foregroundDeletion|(batch\.)?kubernetes\.io\/(job-tracking|pvc?-protection)|.*\.k8s\.io(\/.*)?|external-(attacher|provisioner\.volume\.kubernetes\.io)\/.*)$/;

const isDeleted = ({ metadata }: ApiObject): boolean => metadata.deletionTimestamp !== undefined;
const deletedObjects = ({ cluster }: Examination): ApiObject[] =>
  [...cluster.objects.values()].filter(isDeleted);

export const examineDeletion = (
  object: ApiObject,
  examination: Examination,
): Findings | Promise<Findings> =>
  isDeleted(object) && examination.since(object.metadata.deletionTimestamp) >= reactionMs
    ? examineOverdue(object, examination)
    : [];

async function examineOverdue(object: ApiObject, examination: Examination): Promise<Findings> {
  const { finalizers = [], name, uid } = object.metadata;
  const foreign = finalizers.find((finalizer) => !ownFinalizers.test(finalizer));
  if (foreign !== undefined) return foreignFinalizer(object, foreign, examination);
  const isNamespace = object.kind === 'Namespace' && isBuiltIn(object);
  if (finalizers.length === 0 && !isNamespace) return [];
  const user = userOf(object, examination);
  if (user && !isDeleted(user))
    return [
      {
        cause: { is: 'deletedWhileInUse', kind: user.kind, name: user.metadata.name },
        command: describeCommand(object),
      },
    ];
  const dependents = examination
    .once(deletedObjects)
    .filter(({ metadata }) =>
      isNamespace
        ? metadata.namespace === name
        : metadata.ownerReferences?.some((owner) => owner.uid === uid),
    );
  const findings = [
    ...(await followComponent('kube-controller-manager', examination)),
    ...(await followFirst(user ? [user] : dependents, examination)),
  ];
  return findings.length === 0 && isNamespace
    ? failedCleanup(object as Namespace, examination)
    : findings;
}

function foreignFinalizer(
  { kind, metadata }: ApiObject,
  finalizer: string,
  examination: Examination,
): Findings {
  // A project that has installed its own kinds probably has a controller at work.
  const domain = finalizer.replace(/\/.*/, '').split('.').slice(-2).join('.');
  const definitions = [...examination.cluster.of('CustomResourceDefinition').values()];
  const mayBeHandled = definitions.some((one) => one.metadata.name.endsWith(`.${domain}`));
  if (mayBeHandled && examination.since(metadata.deletionTimestamp) < cleanupMs) return [];
  const command = `kubectl get ${kind.toLowerCase()} ${metadata.name}${namespaceFlag(metadata.namespace)} -o yaml`;
  return [{ cause: { is: 'finalizerRemains', finalizer }, command }];
}

/** Returns the Pod that protects a claim from deletion, or the claim that protects a volume. */
function userOf(object: ApiObject, examination: Examination): ApiObject | undefined {
  const { finalizers = [] } = object.metadata;
  if (finalizers.includes(volumeFinalizer))
    return examination.cluster.objects.get((object as PersistentVolume).spec?.claimRef?.uid ?? '');
  if (!finalizers.includes(claimFinalizer)) return undefined;
  return listAll<Pod>(examination, 'Pod').find(
    (pod) => pod.spec.nodeName && claimsOf(pod).includes(keyOf(object)),
  );
}

function failedCleanup(namespace: Namespace, examination: Examination): Findings {
  const failure = namespace.status?.conditions?.find(
    ({ type, status }) => type.endsWith('Failure') && status === 'True',
  );
  if (!failure || examination.since(namespace.metadata.deletionTimestamp) < cleanupMs) return [];
  return [
    {
      cause: { is: 'unknown', message: failure.message ?? '' },
      command: describeCommand(namespace),
    },
  ];
}
