import { defineKind } from '../kind.ts';
import type { ResourceResourceClaim as ResourceClaim } from '../types.gen.ts';
import { nameIsDnsSubdomain } from '../names.ts';
import { ageColumn, describeColumns, nameColumn, text } from './columns.ts';
import { validateMetadata } from './metadata.ts';
import { mapField } from './path-copy.ts';
import { prepareSpecAndStatus, storedVerbs } from './strategy.ts';
import { claimSpecDefaults } from './device-claim-defaults.ts';

export const resourceClaim = defineKind<ResourceClaim>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'ResourceClaim',
  plural: 'resourceclaims',
  singular: 'resourceclaim',
  shortNames: [],
  categories: [],
  namespaced: true,
  verbs: storedVerbs,
  subresources: ['status'],
  schema: 'io.k8s.api.resource.v1.ResourceClaim',
  defaults: (claim) => mapField(claim, 'spec', claimSpecDefaults),
  prepare: prepareSpecAndStatus<ResourceClaim>({ freshStatus: () => ({}) }),
  validate: validateMetadata({ namespaced: true, name: nameIsDnsSubdomain }),
  columns: describeColumns<ResourceClaim>('resourceclaims.resource.k8s.io', [
    nameColumn,
    text('State', stateOf),
    ageColumn,
  ]),
});

function stateOf({ metadata, status }: ResourceClaim): string {
  const states = [
    metadata.deletionTimestamp && 'deleted',
    status.allocation && 'allocated',
    status.allocation && status.reservedFor && 'reserved',
  ];
  return states.filter(Boolean).join(',') || 'pending';
}
