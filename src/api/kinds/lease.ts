import { defineKind } from '../kind.ts';
import type { Lease } from '../types.gen.ts';
import { ageColumn, describeColumns, nameColumn, text } from './columns.ts';
import { storedVerbs } from './strategy.ts';
import { invalid } from '../field.ts';
import { nameIsDnsSubdomain } from '../names.ts';
import { negativeMessage, type Errors } from './checks.ts';
import { validateMetadata } from './metadata.ts';

/** Follows pkg/apis/coordination/validation/validation.go. */
const validateLease = validateMetadata<Lease>(
  { namespaced: true, name: nameIsDnsSubdomain },
  ({ spec = {} }) => {
    const errors: Errors = [];
    const { leaseDurationSeconds: duration, leaseTransitions: transitions } = spec;
    if (duration !== undefined && duration <= 0) {
      errors.push(invalid('spec.leaseDurationSeconds', duration, 'must be greater than 0'));
    }
    if (transitions !== undefined && transitions < 0) {
      errors.push(invalid('spec.leaseTransitions', transitions, negativeMessage));
    }
    return errors;
  },
);

export const lease = defineKind<Lease>({
  group: 'coordination.k8s.io',
  version: 'v1',
  kind: 'Lease',
  plural: 'leases',
  singular: 'lease',
  shortNames: [],
  categories: [],
  namespaced: true,
  verbs: storedVerbs,
  subresources: [],
  schema: 'io.k8s.api.coordination.v1.Lease',
  validate: validateLease,
  columns: describeColumns<Lease>('leases.coordination.k8s.io', [
    nameColumn,
    text('Holder', ({ spec }) => spec?.holderIdentity ?? ''),
    ageColumn,
  ]),
});
