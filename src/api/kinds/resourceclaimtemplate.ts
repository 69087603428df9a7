import { defineKind } from '../kind.ts';
import type { ResourceClaimTemplate } from '../types.gen.ts';
import { nameIsDnsSubdomain } from '../names.ts';
import { ageColumn, describeColumns, nameColumn } from './columns.ts';
import { validateMetadata } from './metadata.ts';
import { mapField } from './path-copy.ts';
import { storedVerbs } from './strategy.ts';
import { claimSpecDefaults } from './device-claim-defaults.ts';

export const resourceClaimTemplate = defineKind<ResourceClaimTemplate>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'ResourceClaimTemplate',
  plural: 'resourceclaimtemplates',
  singular: 'resourceclaimtemplate',
  shortNames: [],
  categories: [],
  namespaced: true,
  verbs: storedVerbs,
  subresources: [],
  schema: 'io.k8s.api.resource.v1.ResourceClaimTemplate',
  defaults: (template) =>
    mapField(template, 'spec', (spec) => mapField(spec, 'spec', claimSpecDefaults)),
  validate: validateMetadata({ namespaced: true, name: nameIsDnsSubdomain }),
  columns: describeColumns<ResourceClaimTemplate>('resourceclaimtemplates.resource.k8s.io', [
    nameColumn,
    ageColumn,
  ]),
});
