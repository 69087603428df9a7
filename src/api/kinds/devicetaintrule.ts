import { defineKind } from '../kind.ts';
import type { DeviceTaintRule } from '../types.gen.ts';
import { nameIsDnsSubdomain } from '../names.ts';
import { ageColumn, describeColumns, nameColumn, since, text } from './columns.ts';
import { validateMetadata } from './metadata.ts';
import { isSpecChanged, prepareSpecAndStatus, storedVerbs } from './strategy.ts';

export const deviceTaintRule = defineKind<DeviceTaintRule>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'DeviceTaintRule',
  plural: 'devicetaintrules',
  singular: 'devicetaintrule',
  shortNames: [],
  categories: [],
  namespaced: false,
  verbs: storedVerbs,
  subresources: ['status'],
  schema: 'io.k8s.api.resource.v1.DeviceTaintRule',
  prepare: prepareSpecAndStatus<DeviceTaintRule>({
    freshStatus: () => ({}),
    isChanged: isSpecChanged,
  }),
  validate: validateMetadata({ namespaced: false, name: nameIsDnsSubdomain }),
  columns: describeColumns<DeviceTaintRule>('devicetaintrules.resource.k8s.io', [
    nameColumn,
    text('Key', ({ spec }) => spec.taint.key),
    text('Value', ({ spec }) => spec.taint.value ?? ''),
    text('Effect', ({ spec }) => spec.taint.effect),
    text('TimeAdded', ({ metadata, spec }, { nowMs }) =>
      since(spec.taint.timeAdded ?? metadata.creationTimestamp, nowMs),
    ),
    ageColumn,
  ]),
});
