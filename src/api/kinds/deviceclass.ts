import { defineKind } from '../kind.ts';
import type { DeviceClass } from '../types.gen.ts';
import { nameIsDnsSubdomain } from '../names.ts';
import { ageColumn, describeColumns, nameColumn } from './columns.ts';
import { validateMetadata } from './metadata.ts';
import { prepareWithGeneration, storedVerbs } from './strategy.ts';

export const deviceClass = defineKind<DeviceClass>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'DeviceClass',
  plural: 'deviceclasses',
  singular: 'deviceclass',
  shortNames: [],
  categories: [],
  namespaced: false,
  verbs: storedVerbs,
  subresources: [],
  schema: 'io.k8s.api.resource.v1.DeviceClass',
  prepare: prepareWithGeneration<DeviceClass>(({ spec }) => spec),
  validate: validateMetadata({ namespaced: false, name: nameIsDnsSubdomain }),
  columns: describeColumns<DeviceClass>('deviceclasses.resource.k8s.io', [nameColumn, ageColumn]),
});
