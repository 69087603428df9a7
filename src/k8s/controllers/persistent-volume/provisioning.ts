/**
 * Handles a claim that needs dynamic provisioning: hands it to an external provisioner, or reports
 * an error. Upstream: pkg/controller/volume/persistentvolume/pv_controller.go (provisionClaim).
 */
import { keyOf } from '../../../api/object.ts';
import type { PersistentVolumeClaim, StorageClass } from '../../../api/types.gen.ts';
import type { ObjectEvent, ReconcileView, ApiWrite, Reason } from '../../client/index.ts';
import { storageClassOf } from '../../../api/storage.ts';

const defaultAnnotation = 'storageclass.kubernetes.io/is-default-class';
const provisionerAnnotation = 'volume.kubernetes.io/storage-provisioner';
const oldProvisionerAnnotation = 'volume.beta.kubernetes.io/storage-provisioner';

export interface Provisioning {
  readonly event: ObjectEvent;
  /** Annotates the claim with its provisioner. */
  readonly write?: ApiWrite;
}

export function provisionClaim(
  claim: PersistentVolumeClaim,
  storageClass: StorageClass | undefined,
): Provisioning {
  const failed = (message: string): Provisioning => ({
    event: { about: claim, draft: { type: 'Warning', reason: 'ProvisioningFailed', message } },
  });
  if (storageClass === undefined) {
    return failed(`storageclass.storage.k8s.io "${storageClassOf(claim)}" not found`);
  }
  const { provisioner } = storageClass;
  if (provisioner.startsWith('kubernetes.io/')) {
    return failed(`no volume plugin matched name: ${provisioner}`);
  }
  const message =
    'Waiting for a volume to be created either by the external provisioner ' +
    `'${provisioner}' or manually by the system administrator. If volume creation is delayed, ` +
    'please verify that the provisioner is running and correctly registered.';
  const event: ObjectEvent = {
    about: claim,
    draft: { type: 'Normal', reason: 'ExternalProvisioning', message },
  };
  const { annotations } = claim.metadata;
  if (annotations?.[provisionerAnnotation] === provisioner) return { event };
  const named = {
    ...annotations,
    [provisionerAnnotation]: provisioner,
    [oldProvisionerAnnotation]: provisioner,
  };
  const body = { ...claim, metadata: { ...claim.metadata, annotations: named } };
  const because: Reason = ['{} is to make a volume for {}', provisioner, claim.metadata.name];
  const write: ApiWrite = {
    verb: 'update',
    kind: 'PersistentVolumeClaim',
    key: keyOf(claim),
    body,
    because,
  };
  return { event, write };
}

/** Assigns the default class to a claim without storageClassName, even if the class is newer. */
export function withDefaultClass(
  view: ReconcileView,
  claim: PersistentVolumeClaim,
): ApiWrite | undefined {
  if (claim.spec.storageClassName !== undefined) return undefined;
  const classes = view
    .of('StorageClass')
    .list()
    .filter(({ metadata }) => metadata.annotations?.[defaultAnnotation] === 'true')
    .toSorted((a, b) => (newestFirst(a) > newestFirst(b) ? -1 : 1));
  const [chosen] = classes;
  if (chosen === undefined) return undefined;
  const spec = { ...claim.spec, storageClassName: chosen.metadata.name };
  return {
    verb: 'update',
    kind: 'PersistentVolumeClaim',
    key: keyOf(claim),
    body: { ...claim, spec },
    because: ['{} is the default class', chosen.metadata.name],
  };
}

const newestFirst = ({ metadata }: StorageClass): string =>
  `${metadata.creationTimestamp}/${metadata.name}`;
