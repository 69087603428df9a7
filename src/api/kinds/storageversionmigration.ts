import { defineKind } from '../kind.ts';
import type { StorageVersionMigration } from '../types.gen.ts';
import { nameIsDnsSubdomain } from '../names.ts';
import { describeColumns, text } from './columns.ts';
import { validateMetadata } from './metadata.ts';
import { prepareSpecAndStatus, storedVerbs } from './strategy.ts';

export const storageVersionMigration = defineKind<StorageVersionMigration>({
  group: 'storagemigration.k8s.io',
  version: 'v1',
  kind: 'StorageVersionMigration',
  plural: 'storageversionmigrations',
  singular: 'storageversionmigration',
  shortNames: [],
  categories: [],
  namespaced: false,
  verbs: storedVerbs,
  subresources: ['status'],
  schema: 'io.k8s.api.storagemigration.v1.StorageVersionMigration',
  prepare: prepareSpecAndStatus<StorageVersionMigration>({ freshStatus: () => ({}) }),
  validate: validateMetadata({ namespaced: false, name: nameIsDnsSubdomain }),
  columns: describeColumns<StorageVersionMigration>(
    'storageversionmigrations.storagemigration.k8s.io',
    [
      text('Name', ({ metadata }) => metadata.name),
      text('Resource', ({ spec: { resource } }) =>
        [resource.resource, resource.group].filter(Boolean).join('.'),
      ),
      text(
        'Status',
        ({ status }) =>
          status.conditions?.findLast((one) => one.status === 'True')?.type ?? 'Unknown',
      ),
    ],
  ),
});
