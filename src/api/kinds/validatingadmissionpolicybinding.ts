import { defineKind } from '../kind.ts';
import type { ValidatingAdmissionPolicyBinding } from '../types.gen.ts';
import { ageColumn, describeColumns, nameColumn } from './columns.ts';
import { validatePolicyBinding } from './policy-validation.ts';
import { prepareWithGeneration, storedVerbs } from './strategy.ts';
import { bindingSpecDefaults } from './webhook-defaults.ts';
import { bindingColumns } from './policy-columns.ts';
import { mapField } from './path-copy.ts';

export const validatingAdmissionPolicyBinding = defineKind<ValidatingAdmissionPolicyBinding>({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'ValidatingAdmissionPolicyBinding',
  plural: 'validatingadmissionpolicybindings',
  singular: 'validatingadmissionpolicybinding',
  shortNames: [],
  categories: ['api-extensions'],
  namespaced: false,
  verbs: storedVerbs,
  subresources: [],
  schema: 'io.k8s.api.admissionregistration.v1.ValidatingAdmissionPolicyBinding',
  defaults: (binding) => mapField(binding, 'spec', bindingSpecDefaults),
  prepare: prepareWithGeneration<ValidatingAdmissionPolicyBinding>(({ spec }) => spec),
  validate: validatePolicyBinding,
  columns: describeColumns<ValidatingAdmissionPolicyBinding>(
    'validatingadmissionpolicybindings.admissionregistration.k8s.io',
    [nameColumn, ...bindingColumns, ageColumn],
  ),
});
