/**
 * Allows a claim to grow only if its StorageClass provisioned it and allows expansion.
 * The rules are those of plugin/pkg/admission/storage/persistentvolume/resize/admission.go.
 */
import { parseQuantity } from '../../../api/quantity.ts';
import { storageClassOf } from '../../../api/storage.ts';
import type { PersistentVolumeClaim, StorageClass } from '../../../api/types.gen.ts';
import { type Refusal, findRefusal } from '../refusals.ts';
import type { Server } from '../request-context.ts';
import { forbid } from './forbid.ts';
import { cachedObject } from './namespace-contents.ts';
import type { AdmissionPlugin } from './plugin.ts';

export const persistentVolumeClaimResize: AdmissionPlugin = {
  name: 'PersistentVolumeClaimResize',
  handles: ({ operation, resource: { kind }, subresource = '' }) =>
    operation === 'UPDATE' &&
    subresource === '' &&
    kind.kind === 'PersistentVolumeClaim' &&
    kind.group === '',
  // oxlint-disable-next-line require-yield -- plugins are coroutines, whether or not they have to wait
  *validate(attributes) {
    const from = attributes.previous as PersistentVolumeClaim | undefined;
    const to = attributes.object as PersistentVolumeClaim | undefined;
    if (from === undefined || to === undefined || sizeOf(to) <= sizeOf(from)) return;
    const reason = findRefusal(refusals, { server: attributes.context.server, from, to });
    if (reason !== undefined) forbid(attributes, reason);
  },
};

interface Expansion {
  readonly server: Server;
  readonly from: PersistentVolumeClaim;
  readonly to: PersistentVolumeClaim;
}

const refusals: readonly Refusal<Expansion>[] = [
  ({ from }) =>
    from.status?.phase !== 'Bound' && 'Only bound persistent volume claims can be expanded',
  (expansion) =>
    commonClassOf(expansion)?.allowVolumeExpansion !== true &&
    'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize',
];

const commonClassOf = ({ server, from, to }: Expansion): StorageClass | undefined =>
  storageClassOf(from) === storageClassOf(to)
    ? cachedObject(server, 'storageclasses.storage.k8s.io', storageClassOf(to))
    : undefined;

const sizeOf = ({ spec }: PersistentVolumeClaim): bigint =>
  parseQuantity(spec?.resources?.requests?.['storage'] ?? '0').nanos;
