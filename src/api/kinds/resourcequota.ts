import { defineKind } from '../kind.ts';
import type { ResourceQuota } from '../types.gen.ts';
import { ageColumn, describeColumns, nameColumn, text } from './columns.ts';
import { validateQuota } from './resourcequota-validation.ts';
import { prepareSpecAndStatus, storedVerbs } from './strategy.ts';
import { mapField } from './path-copy.ts';
import { canonicalResources } from './resource-list.ts';

/** Follows pkg/printers/internalversion/printers.go (printResourceQuota). */
const quotaDefaults = (object: ResourceQuota): ResourceQuota =>
  mapField(object, 'spec', (spec) => mapField(spec, 'hard', canonicalResources));

/** Formats `pods: 1/4, requests.cpu: 100m/2` for the `limits.*` resources, or for all others. */
const quotaText = ({ status }: ResourceQuota, isLimit: boolean): string =>
  Object.keys(status?.hard ?? {})
    .sort()
    .filter((name) => name.startsWith('limits.') === isLimit)
    .map((name) => `${name}: ${status?.used?.[name] ?? '0'}/${status?.hard?.[name] ?? '0'}`)
    .join(', ');

export const resourceQuota = defineKind<ResourceQuota>({
  group: '',
  version: 'v1',
  kind: 'ResourceQuota',
  plural: 'resourcequotas',
  singular: 'resourcequota',
  shortNames: ['quota'],
  categories: [],
  namespaced: true,
  verbs: storedVerbs,
  subresources: ['status'],
  schema: 'io.k8s.api.core.v1.ResourceQuota',
  defaults: quotaDefaults,
  prepare: prepareSpecAndStatus<ResourceQuota>({ freshStatus: () => ({}) }),
  validate: validateQuota,
  columns: describeColumns<ResourceQuota>('resourcequotas', [
    nameColumn,
    text('Request', (object) => quotaText(object, false)),
    text('Limit', (object) => quotaText(object, true)),
    ageColumn,
  ]),
});
