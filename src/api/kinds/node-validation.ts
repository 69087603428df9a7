/**
 * Follows pkg/apis/core/validation/validation.go.
 */
import { at, duplicate, forbidden, invalid } from '../field.ts';
import { goValue } from '../go/syntax.ts';
import { nameIsDnsSubdomain } from '../names.ts';
import type { Node, Taint } from '../types.gen.ts';
import { cidrMessage, type Errors, isCidr } from './checks.ts';
import { validateMetadata } from './metadata.ts';
import { checkQuantity } from './pod/validate-resources.ts';
import { taintEffect } from './pod/validate-scheduling.ts';
import { each, fields, ifRepeated, plain, rule } from './rule-table.ts';
import { joinedLabelValue, qualifiedName } from './value-rules.ts';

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

const checkTaints = plain<readonly Taint[]>(
  each(
    fields<Taint>({ key: qualifiedName, value: joinedLabelValue, effect: taintEffect }),
    ifRepeated(
      rule((taint, path) =>
        duplicate(path, goValue('Taint', taint), 'taints must be unique by key and effect pair'),
      ),
      ({ key, effect }) => `${key}:${effect}`,
    ),
  ),
);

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
