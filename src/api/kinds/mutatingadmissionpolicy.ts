import { defineKind } from '../kind.ts';
import type { MutatingAdmissionPolicy } from '../types.gen.ts';
import { nameIsDnsSubdomain } from '../names.ts';
import { ageColumn, describeColumns, integer, nameColumn } from './columns.ts';
import { validateMetadata } from './metadata.ts';
import { mapField } from './path-copy.ts';
import { prepareWithGeneration, storedVerbs } from './strategy.ts';
import { paramKindColumn } from './policy-columns.ts';
import { policySpecDefaults } from './webhook-defaults.ts';

export const mutatingAdmissionPolicy = defineKind<MutatingAdmissionPolicy>({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'MutatingAdmissionPolicy',
  plural: 'mutatingadmissionpolicies',
  singular: 'mutatingadmissionpolicy',
  shortNames: [],
  categories: ['api-extensions'],
  namespaced: false,
  verbs: storedVerbs,
  subresources: [],
  schema: 'io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicy',
  defaults: (policy) => mapField(policy, 'spec', policySpecDefaults),
  prepare: prepareWithGeneration<MutatingAdmissionPolicy>(({ spec }) => spec),
  validate: validateMetadata({ namespaced: false, name: nameIsDnsSubdomain }),
  columns: describeColumns<MutatingAdmissionPolicy>(
    'mutatingadmissionpolicies.admissionregistration.k8s.io',
    [
      nameColumn,
      integer('Mutations', ({ spec }) => spec.mutations?.length ?? 0),
      paramKindColumn,
      ageColumn,
    ],
  ),
});
