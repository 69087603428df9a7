/**
 * Allows a claim to grow only if its StorageClass provisioned it and allows expansion. Follows
 * plugin/pkg/admission/storage/persistentvolume/resize/admission.go.
 */
import { compareQuantities, parseQuantity } from '../../../api/quantity.ts';
import type { PersistentVolumeClaim, StorageClass } from '../../../api/types.gen.ts';
import { objectsOf } from './namespace-contents.ts';
import type { AdmissionAttributes, AdmissionPlugin } from './plugin.ts';
import { forbid } from './forbid.ts';
import { storageClassOf } from '../../../api/storage.ts';

export const persistentVolumeClaimResize: AdmissionPlugin = {
  name: 'PersistentVolumeClaimResize',
  handles: ({ operation, resource: { kind }, subresource = '' }) =>
    operation === 'UPDATE' &&
    subresource === '' &&
    kind.kind === 'PersistentVolumeClaim' &&
    kind.group === '',
  // oxlint-disable-next-line require-yield -- plugins are coroutines, whether or not they have to wait
  *validate(attributes) {
    const claim = attributes.object as PersistentVolumeClaim;
    const previous = attributes.previous as PersistentVolumeClaim;
    if (compareQuantities(sizeOf(claim), sizeOf(previous)) <= 0) return;
    if (previous.status?.phase !== 'Bound') {
      forbid(attributes, 'Only bound persistent volume claims can be expanded');
    }
    if (mayGrow(attributes, claim, previous)) return;
    forbid(
      attributes,
      'only dynamically provisioned pvc can be resized and ' +
        'the storageclass that provisions the pvc must support resize',
    );
  },
};

const sizeOf = ({ spec }: PersistentVolumeClaim) =>
  parseQuantity(spec?.resources?.requests?.['storage'] ?? '0');

function mayGrow(
  { context }: AdmissionAttributes,
  claim: PersistentVolumeClaim,
  previous: PersistentVolumeClaim,
): boolean {
  const name = storageClassOf(claim);
  if (name === '' || name !== storageClassOf(previous)) return false;
  return objectsOf<StorageClass>(context.server, 'storageclasses.storage.k8s.io').some(
    ({ metadata, allowVolumeExpansion }) => metadata.name === name && allowVolumeExpansion === true,
  );
}
