import { defineKind } from '../kind.ts';
import type { MutatingAdmissionPolicyBinding } from '../types.gen.ts';
import { nameIsDnsSubdomain } from '../names.ts';
import { ageColumn, describeColumns, nameColumn } from './columns.ts';
import { validateMetadata } from './metadata.ts';
import { mapField } from './path-copy.ts';
import { prepareWithGeneration, storedVerbs } from './strategy.ts';
import { bindingColumns } from './policy-columns.ts';
import { bindingSpecDefaults } from './webhook-defaults.ts';

export const mutatingAdmissionPolicyBinding = defineKind<MutatingAdmissionPolicyBinding>({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'MutatingAdmissionPolicyBinding',
  plural: 'mutatingadmissionpolicybindings',
  singular: 'mutatingadmissionpolicybinding',
  shortNames: [],
  categories: ['api-extensions'],
  namespaced: false,
  verbs: storedVerbs,
  subresources: [],
  schema: 'io.k8s.api.admissionregistration.v1.MutatingAdmissionPolicyBinding',
  defaults: (binding) => mapField(binding, 'spec', bindingSpecDefaults),
  prepare: prepareWithGeneration<MutatingAdmissionPolicyBinding>(({ spec }) => spec),
  validate: validateMetadata({ namespaced: false, name: nameIsDnsSubdomain }),
  columns: describeColumns<MutatingAdmissionPolicyBinding>(
    'mutatingadmissionpolicybindings.admissionregistration.k8s.io',
    [nameColumn, ...bindingColumns, ageColumn],
  ),
});
