import { defineKind } from '../kind.ts';
import type { ResourceSlice } from '../types.gen.ts';
import { nameIsDnsSubdomain } from '../names.ts';
import { ageColumn, describeColumns, nameColumn, text } from './columns.ts';
import { validateMetadata } from './metadata.ts';
import { prepareWithGeneration, storedVerbs } from './strategy.ts';

export const resourceSlice = defineKind<ResourceSlice>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'ResourceSlice',
  plural: 'resourceslices',
  singular: 'resourceslice',
  shortNames: [],
  categories: [],
  namespaced: false,
  verbs: storedVerbs,
  subresources: [],
  schema: 'io.k8s.api.resource.v1.ResourceSlice',
  prepare: prepareWithGeneration<ResourceSlice>(({ spec }) => spec),
  validate: validateMetadata({ namespaced: false, name: nameIsDnsSubdomain }),
  selectableFields: ({ spec }) => ({
    'spec.nodeName': spec.nodeName ?? '',
    'spec.driver': spec.driver,
  }),
  columns: describeColumns<ResourceSlice>('resourceslices.resource.k8s.io', [
    nameColumn,
    text('Node', ({ spec }) => spec.nodeName ?? ''),
    text('Driver', ({ spec }) => spec.driver),
    text('Pool', ({ spec }) => spec.pool.name),
    ageColumn,
  ]),
});
