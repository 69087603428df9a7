/**
 * Validates the spec of a PersistentVolumeClaim or of a Pod's ephemeral volume. Follows
 * pkg/apis/core/validation/validation.go (ValidatePersistentVolumeClaimSpec).
 */
import { child, forbidden, invalid, required } from '../field.ts';
import { isDnsSubdomain } from '../names.ts';
import { parseQuantity } from '../quantity.ts';
import type { PersistentVolumeClaimSpec, PersistentVolumeSpec } from '../types.gen.ts';
import { checkAmong, checkRule, type Errors, notPositiveMessage } from './checks.ts';
import { checkLabelSelector } from './label-selector.ts';

export function checkClaimSpec(
  errors: Errors,
  spec: PersistentVolumeClaimSpec,
  path: string,
): void {
  const modesPath = child(path, 'accessModes');
  if (!spec.accessModes?.length)
    errors.push(required(modesPath, 'at least 1 access mode is required'));
  checkLabelSelector(errors, spec.selector, child(path, 'selector'));
  checkAccessModes(errors, spec.accessModes, modesPath);
  const storage = spec.resources?.requests?.['storage'];
  const storagePath = child(path, 'resources[storage]');
  if (storage === undefined) errors.push(required(storagePath));
  else if (parseQuantity(storage).nanos <= 0n)
    errors.push(invalid(storagePath, storage, notPositiveMessage));
  checkClassAndMode(errors, spec, path);
}

/** Used for both claims and volumes. */
export function checkAccessModes(
  errors: Errors,
  modes: readonly string[] = [],
  path: string,
): void {
  const known = ['ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod'];
  for (const mode of modes) checkAmong(errors, path, mode, known);
  if (modes.includes('ReadWriteOncePod') && modes.length > 1) {
    errors.push(forbidden(path, 'may not use ReadWriteOncePod with other access modes'));
  }
}

/** Used for both claims and volumes. */
export function checkClassAndMode(
  errors: Errors,
  { storageClassName: name, volumeMode }: PersistentVolumeClaimSpec | PersistentVolumeSpec,
  path: string,
): void {
  if (name) checkRule(errors, child(path, 'storageClassName'), name, isDnsSubdomain);
  checkAmong(errors, child(path, 'volumeMode'), volumeMode, ['Block', 'Filesystem']);
}
