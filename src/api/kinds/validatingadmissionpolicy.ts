import { defineKind } from '../kind.ts';
import type { ValidatingAdmissionPolicy } from '../types.gen.ts';
import { ageColumn, describeColumns, integer, nameColumn } from './columns.ts';
import { validatePolicy } from './policy-validation.ts';
import { isSpecChanged, prepareSpecAndStatus, storedVerbs } from './strategy.ts';
import { policySpecDefaults } from './webhook-defaults.ts';
import { paramKindColumn } from './policy-columns.ts';
import { mapField } from './path-copy.ts';

export const validatingAdmissionPolicy = defineKind<ValidatingAdmissionPolicy>({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'ValidatingAdmissionPolicy',
  plural: 'validatingadmissionpolicies',
  singular: 'validatingadmissionpolicy',
  shortNames: [],
  categories: ['api-extensions'],
  namespaced: false,
  verbs: storedVerbs,
  subresources: ['status'],
  schema: 'io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicy',
  defaults: (policy) => mapField(policy, 'spec', policySpecDefaults),
  prepare: prepareSpecAndStatus<ValidatingAdmissionPolicy>({
    freshStatus: () => ({}),
    isChanged: isSpecChanged,
  }),
  validate: validatePolicy,
  columns: describeColumns<ValidatingAdmissionPolicy>(
    'validatingadmissionpolicies.admissionregistration.k8s.io',
    [
      nameColumn,
      integer('Validations', ({ spec }) => spec?.validations?.length ?? 0),
      paramKindColumn,
      ageColumn,
    ],
  ),
});
