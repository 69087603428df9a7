/**
 * Follows pkg/apis/core/validation/validation.go (ValidateNode, ValidateNodeUpdate).
 */
import { at, child, forbidden, invalid, type FieldError, duplicate } from '../field.ts';
import { isLabelValue, isQualifiedName, nameIsDnsSubdomain } from '../names.ts';
import type { Node, Taint } from '../types.gen.ts';
import { checkRule, cidrMessage, type Errors, isCidr } from './checks.ts';
import { validateMetadata } from './metadata.ts';
import { checkTaintEffect } from './pod/validate-scheduling.ts';
import { checkQuantity } from './pod/validate-resources.ts';
import { goValue } from '../go/syntax.ts';

export const validateNode = validateMetadata<Node>(
  { namespaced: false, name: nameIsDnsSubdomain },
  (next, previous) => {
    const errors: Errors = [];
    const { spec = {}, status } = next;
    if (spec.taints !== undefined && spec.taints !== previous?.spec?.taints) {
      // Upstream still uses the path from the time when taints were an annotation.
      checkTaints(errors, spec.taints, 'metadata.taints');
    }
    for (const [index, cidr] of (spec.podCIDRs ?? []).entries()) {
      if (!isCidr(cidr)) errors.push(invalid(at('spec.podCIDRs', index), cidr, cidrMessage));
    }
    if (status?.capacity !== previous?.status?.capacity) {
      for (const [name, quantity] of Object.entries(status?.capacity ?? {})) {
        checkQuantity(errors, name, quantity, at('status.capacity', name));
      }
    }
    if (previous !== undefined) checkImmutableFields(errors, spec, previous.spec ?? {});
    return errors;
  },
);

function checkTaints(errors: Errors, taints: readonly Taint[], path: string): void {
  const seen = new Set<string>();
  for (const [index, taint] of taints.entries()) {
    const itemPath = at(path, index);
    const { key, value = '', effect } = taint;
    checkRule(errors, child(itemPath, 'key'), key, isQualifiedName);
    const wrong = isLabelValue(value);
    if (wrong.length > 0) errors.push(invalid(child(itemPath, 'value'), value, wrong.join(';')));
    checkTaintEffect(errors, effect, child(itemPath, 'effect'));
    if (seen.has(`${key}:${effect}`)) errors.push(duplicateTaint(itemPath, taint));
    seen.add(`${key}:${effect}`);
  }
}

const duplicateTaint = (field: string, taint: Taint): FieldError =>
  duplicate(field, goValue('Taint', taint), 'taints must be unique by key and effect pair');

type Spec = Node['spec'];

function checkImmutableFields(errors: Errors, next: Spec, previous: Spec): void {
  const before = previous.podCIDRs ?? [];
  if (before.length > 0) {
    const after = next.podCIDRs ?? [];
    if (after.length !== before.length) {
      errors.push(
        forbidden('spec.podCIDRs', 'node updates may not change podCIDR except from "" to valid'),
      );
    } else if (after.some((cidr, index) => cidr !== before[index])) {
      errors.push(
        forbidden('spec.podCIDRs', 'node updates may not change podCIDR except from "" to valid'),
      );
    }
  }
  if (previous.providerID && previous.providerID !== next.providerID) {
    errors.push(
      forbidden(
        'spec.providerID',
        'node updates may not change providerID except from "" to valid',
      ),
    );
  }
}
