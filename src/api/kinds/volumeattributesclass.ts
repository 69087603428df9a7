import { defineKind } from '../kind.ts';
import type { VolumeAttributesClass } from '../types.gen.ts';
import { isDeepEqual } from '../equal.ts';
import { forbidden, required } from '../field.ts';
import { nameIsDnsSubdomain } from '../names.ts';
import { ageColumn, describeColumns, nameColumn, text } from './columns.ts';
import { validateMetadata } from './metadata.ts';
import { storedVerbs } from './strategy.ts';

export const volumeAttributesClass = defineKind<VolumeAttributesClass>({
  group: 'storage.k8s.io',
  version: 'v1',
  kind: 'VolumeAttributesClass',
  plural: 'volumeattributesclasses',
  singular: 'volumeattributesclass',
  shortNames: ['vac'],
  categories: [],
  namespaced: false,
  verbs: storedVerbs,
  subresources: [],
  schema: 'io.k8s.api.storage.v1.VolumeAttributesClass',
  validate: validateMetadata<VolumeAttributesClass>(
    { namespaced: false, name: nameIsDnsSubdomain },
    (next, previous) => [
      ...(next.driverName === '' ? [required('driverName')] : []),
      ...(next.parameters === undefined
        ? [required('parameters', 'must contain at least one key/value pair')]
        : []),
      ...(['driverName', 'parameters'] as const)
        .filter((field) => previous !== undefined && !isDeepEqual(next[field], previous[field]))
        .map((field) => forbidden(field, `updates to ${field} are forbidden.`)),
    ],
  ),
  columns: describeColumns<VolumeAttributesClass>('volumeattributesclasses.storage.k8s.io', [
    nameColumn,
    text('DriverName', ({ driverName }) => driverName),
    ageColumn,
  ]),
});
