/**
 * Follows pkg/apis/core/validation/validation.go (ValidatePersistentVolume, …Claim) and
 * pkg/apis/storage/validation/validation.go.
 */
import { claimSpecDiff, volumeSourceDiff } from '../go/diff/pod-spec.ts';
import { isDeepEqual } from '../equal.ts';
import {
  at,
  child,
  duplicate,
  forbidden,
  invalid,
  notSupported,
  required,
  forbiddenChange,
} from '../field.ts';
import { goValue } from '../go/syntax.ts';
import { isQualifiedName, nameIsDnsSubdomain } from '../names.ts';
import { compareQuantities, parseQuantity, quantityValue } from '../quantity.ts';
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  PersistentVolumeSpec,
  StorageClass,
  TopologySelectorTerm,
} from '../types.gen.ts';
import { immutableMessage, validateImmutable } from '../validation/object-meta.ts';
import { checkOneOf, checkRequired, checkRule, type Errors } from './checks.ts';
import { checkAccessModes, checkClaimSpec, checkClassAndMode } from './claim-spec-validation.ts';
import { validateMetadata } from './metadata.ts';
import { checkNodeSelector } from './pod/validate-scheduling.ts';
import { volumeSourcesOf } from '../storage.ts';
import { checkCsiDriver, checkHostPath, checkNfs } from './pod/validate-volume.ts';

const reclaimPolicies = ['Delete', 'Recycle', 'Retain'];

export const validateVolume = validateMetadata<PersistentVolume>(
  { namespaced: false, name: nameIsDnsSubdomain },
  (next, previous, subresource) => {
    const errors: Errors = [];
    if (subresource === 'status') return errors;
    checkVolume(errors, next.spec);
    if (previous !== undefined) checkVolumeChange(errors, next.spec, previous.spec);
    return errors;
  },
);

function checkVolume(errors: Errors, spec: PersistentVolume['spec']): void {
  if (!spec.accessModes?.length) errors.push(required('spec.accessModes'));
  checkAccessModes(errors, spec.accessModes, 'spec.accessModes');
  const { capacity = {} } = spec;
  if (Object.keys(capacity).length === 0) errors.push(required('spec.capacity'));
  if (capacity['storage'] === undefined || Object.keys(capacity).length > 1) {
    errors.push(notSupported('spec.capacity', goValue('ResourceList', spec.capacity), ['storage']));
  }
  for (const [name, quantity] of Object.entries(capacity)) {
    if (parseQuantity(quantity).nanos <= 0n) {
      errors.push(invalid(at('spec.capacity', name), quantity, 'must be greater than zero'));
    }
  }
  checkOneOf(
    errors,
    'spec.persistentVolumeReclaimPolicy',
    spec.persistentVolumeReclaimPolicy,
    reclaimPolicies,
  );
  const affinity = spec.nodeAffinity;
  if (affinity?.required) {
    checkNodeSelector(errors, affinity.required, 'spec.nodeAffinity.required');
  } else if (affinity) {
    errors.push(required('spec.nodeAffinity.required', 'must specify required node constraints'));
  }
  checkVolumeSource(errors, spec);
  checkClassAndMode(errors, spec, 'spec');
}

function checkVolumeSource(errors: Errors, spec: PersistentVolume['spec']): void {
  const sources = volumeSourcesOf(spec);
  for (const name of sources.slice(1)) {
    errors.push(forbidden(child('spec', name), 'may not specify more than 1 volume type'));
  }
  if (sources.length === 1) checkStorage(errors, spec);
  if (sources.length === 0) errors.push(required('spec', 'must specify a volume type'));
  if (spec.local && spec.nodeAffinity?.required === undefined) {
    errors.push(required('spec.nodeAffinity', 'Local volume requires node affinity'));
  }
  if (
    spec.hostPath &&
    spec.hostPath.path === '/' &&
    spec.persistentVolumeReclaimPolicy === 'Recycle'
  ) {
    errors.push(
      forbidden(
        'spec.persistentVolumeReclaimPolicy',
        "may not be 'recycle' for a hostPath mount of '/'",
      ),
    );
  }
}

function checkStorage(errors: Errors, { hostPath, nfs, local, csi }: PersistentVolumeSpec): void {
  if (hostPath) checkHostPath(errors, hostPath, 'spec.hostPath');
  if (nfs) checkNfs(errors, nfs, 'spec.nfs');
  if (local) checkHostPath(errors, local, 'spec.local');
  if (!csi) return;
  checkCsiDriver(errors, csi, 'spec.csi');
  checkRequired(errors, 'spec.csi.volumeHandle', csi.volumeHandle);
  for (const step of [
    'controllerPublish',
    'controllerExpand',
    'nodePublish',
    'nodeExpand',
  ] as const) {
    const secret = csi[`${step}SecretRef`];
    if (!secret) continue;
    checkRequired(errors, `spec.csi.${step}SecretRef.name`, secret.name);
    checkRequired(errors, `spec.csi.${step}SecretRef.namespace`, secret.namespace);
  }
}

/** Rejects changes to a volume's source, mode and node affinity. */
function checkVolumeChange(
  errors: Errors,
  next: PersistentVolumeSpec,
  before: PersistentVolumeSpec,
): void {
  const sources = [next, before].flatMap(volumeSourcesOf) as (keyof PersistentVolumeSpec)[];
  if (sources.some((name) => !isDeepEqual(next[name], before[name]))) {
    const path = 'spec.persistentvolumesource';
    errors.push(
      forbiddenChange(path, `${path} is immutable after creation`, (release) =>
        volumeSourceDiff(before, next, release),
      ),
    );
  }
  errors.push(...validateImmutable(next.volumeMode, before.volumeMode, 'volumeMode'));
  if (before.nodeAffinity && !isDeepEqual(next.nodeAffinity, before.nodeAffinity)) {
    const shown = next.nodeAffinity && goValue('VolumeNodeAffinity', next.nodeAffinity);
    errors.push(
      invalid(
        'nodeAffinity',
        shown,
        `${immutableMessage}, except for updating from beta label to GA`,
      ),
    );
  }
}

export const validateClaim = validateMetadata<PersistentVolumeClaim>(
  { namespaced: true, name: nameIsDnsSubdomain },
  (next, previous, subresource) => {
    const errors: Errors = [];
    if (subresource === 'status') return errors;
    checkClaimSpec(errors, next.spec, 'spec');
    if (previous !== undefined) checkClaimChange(errors, next, previous);
    return errors;
  },
);

/** An update can only bind the claim, resize it, or set a class that it did not have. */
function checkClaimChange(
  errors: Errors,
  { spec }: PersistentVolumeClaim,
  previous: PersistentVolumeClaim,
): void {
  const before = previous.spec;
  if (spec === before) return;
  const reverted = {
    ...spec,
    ...(before.volumeName ? {} : { volumeName: before.volumeName }),
    ...(before.storageClassName === undefined ? { storageClassName: undefined } : {}),
    volumeAttributesClassName: before.volumeAttributesClassName,
    resources: { ...spec.resources, requests: before.resources?.requests },
  };
  const grown = spec.resources?.requests?.['storage'];
  const size = before.resources?.requests?.['storage'];
  const isBound = previous.status?.phase === 'Bound';
  if (!isDeepEqual(reverted, before) || (!isBound && grown !== size)) {
    errors.push(
      forbiddenChange(
        'spec',
        'spec is immutable after creation except ' +
          'resources.requests and volumeAttributesClassName for bound claims',
        (release) =>
          claimSpecDiff(
            before,
            isBound ? reverted : { ...reverted, resources: spec.resources },
            release,
          ),
      ),
    );
  }
  if (
    grown !== undefined &&
    size !== undefined &&
    compareQuantities(parseQuantity(grown), parseQuantity(size)) < 0 &&
    quantityValue(grown) <= quantityValue(previous.status?.capacity?.['storage'] ?? '0')
  ) {
    errors.push(
      forbidden('spec.resources.requests.storage', 'field can not be less than status.capacity'),
    );
  }
  errors.push(...validateImmutable(spec.volumeMode, before.volumeMode, 'volumeMode'));
}

export const validateStorageClass = validateMetadata<StorageClass>(
  { namespaced: false, name: nameIsDnsSubdomain },
  (next, previous) => {
    const errors: Errors = [];
    if (!next.provisioner) errors.push(required('provisioner'));
    else checkRule(errors, 'provisioner', next.provisioner.toLowerCase(), isQualifiedName);
    for (const key of Object.keys(next.parameters ?? {})) {
      if (key === '') errors.push(invalid('parameters', key, 'field can not be empty.'));
    }
    checkOneOf(errors, 'reclaimPolicy', next.reclaimPolicy, ['Delete', 'Retain']);
    checkOneOf(errors, 'volumeBindingMode', next.volumeBindingMode, [
      'Immediate',
      'WaitForFirstConsumer',
    ]);
    next.allowedTopologies?.forEach((term, i) =>
      checkTopology(errors, term, at('allowedTopologies', i)),
    );
    if (previous === undefined) return errors;
    if (!isDeepEqual(next.parameters, previous.parameters)) {
      errors.push(forbidden('parameters', 'updates to parameters are forbidden.'));
    }
    if (next.provisioner !== previous.provisioner) {
      errors.push(forbidden('provisioner', 'updates to provisioner are forbidden.'));
    }
    if (next.reclaimPolicy !== previous.reclaimPolicy) {
      errors.push(forbidden('reclaimPolicy', 'updates to reclaimPolicy are forbidden.'));
    }
    errors.push(
      ...validateImmutable(next.volumeBindingMode, previous.volumeBindingMode, 'volumeBindingMode'),
    );
    return errors;
  },
);

function checkTopology(
  errors: Errors,
  { matchLabelExpressions: all = [] }: TopologySelectorTerm,
  path: string,
): void {
  for (const [index, { key, values = [] }] of all.entries()) {
    const where = `${path}.matchLabelExpressions[${index}]`;
    if (values.length === 0) errors.push(required(`${where}.values`));
    for (const [i, value] of values.entries()) {
      if (values.indexOf(value) < i) errors.push(duplicate(`${where}.values[${i}]`, value));
    }
    checkRule(errors, `${where}.key`, key, isQualifiedName);
    if (all.findIndex((one) => one.key === key) < index)
      errors.push(duplicate(`${where}.key`, key));
  }
}
