import { defineKind } from '../kind.ts';
import type { StorageClass } from '../types.gen.ts';
import { ageColumn, describeColumns, nameColumn, text, changedBy } from './columns.ts';
import { fillAbsent } from './path-copy.ts';
import { validateStorageClass } from './storage-validation.ts';
import { storedVerbs } from './strategy.ts';

export const storageClass = defineKind<StorageClass>({
  group: 'storage.k8s.io',
  version: 'v1',
  kind: 'StorageClass',
  plural: 'storageclasses',
  singular: 'storageclass',
  shortNames: ['sc'],
  categories: [],
  namespaced: false,
  verbs: storedVerbs,
  subresources: [],
  schema: 'io.k8s.api.storage.v1.StorageClass',
  defaults: (object) =>
    fillAbsent(object, { reclaimPolicy: 'Delete', volumeBindingMode: 'Immediate' }),
  validate: validateStorageClass,
  columns: describeColumns<StorageClass>('storageclasses.storage.k8s.io', [
    ...changedBy<StorageClass>(
      'oneDefaultStorageClass',
      {
        ...nameColumn,
        cell: ({ metadata }) => metadata.name + (isDefault(metadata) ? ' (default)' : ''),
      },
      ({ metadata }, { listed = [] }) =>
        isDefault(metadata) && !listed.some((other) => overrides(other.metadata, metadata))
          ? `${metadata.name} (default)`
          : metadata.name,
    ),
    text('Provisioner', ({ provisioner }) => provisioner),
    text('ReclaimPolicy', ({ reclaimPolicy }) => reclaimPolicy ?? 'Delete'),
    text('VolumeBindingMode', ({ volumeBindingMode }) => volumeBindingMode ?? 'Immediate'),
    text('AllowVolumeExpansion', ({ allowVolumeExpansion }) => allowVolumeExpansion ?? false),
    ageColumn,
  ]),
});

const isDefault = ({ annotations = {} }: StorageClass['metadata']): boolean =>
  annotations['storageclass.kubernetes.io/is-default-class'] === 'true' ||
  annotations['storageclass.beta.kubernetes.io/is-default-class'] === 'true';

/** Whether new claims get the class `a` instead of the default `b`: the newer, or else the first by name. */
const overrides = (a: StorageClass['metadata'], b: StorageClass['metadata']): boolean =>
  isDefault(a) &&
  (a.creationTimestamp === b.creationTimestamp
    ? a.name < b.name
    : a.creationTimestamp > b.creationTimestamp);
