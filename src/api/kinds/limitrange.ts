import { defineKind } from '../kind.ts';
import type { LimitRange, LimitRangeItem } from '../types.gen.ts';
import { creationTimeColumn, describeColumns, nameColumn } from './columns.ts';
import { validateLimitRange } from './limitrange-validation.ts';
import { storedVerbs } from './strategy.ts';
import { isDeepEqual } from '../equal.ts';
import { mapField, mapItems } from './path-copy.ts';

/**
 * Follows pkg/apis/core/v1/defaults.go (SetDefaults_LimitRangeItem): a container's default limit is
 * its maximum, its default request the default limit, or else the minimum.
 */
const limitRangeDefaults = (object: LimitRange): LimitRange =>
  mapField(object, 'spec', (spec) =>
    mapField(spec, 'limits', (limits) => mapItems(limits, itemDefaults)),
  );

function itemDefaults(item: LimitRangeItem): LimitRangeItem {
  if (item.type !== 'Container') return item;
  const limits = { ...item.max, ...item.default };
  const requests = { ...item.min, ...limits, ...item.defaultRequest };
  const next = {
    ...item,
    ...(Object.keys(limits).length === 0 ? {} : { default: limits }),
    ...(Object.keys(requests).length === 0 ? {} : { defaultRequest: requests }),
  };
  return isDeepEqual(next, item) ? item : next;
}

export const limitRange = defineKind<LimitRange>({
  group: '',
  version: 'v1',
  kind: 'LimitRange',
  plural: 'limitranges',
  singular: 'limitrange',
  shortNames: ['limits'],
  categories: [],
  namespaced: true,
  verbs: storedVerbs,
  subresources: [],
  schema: 'io.k8s.api.core.v1.LimitRange',
  defaults: limitRangeDefaults,
  validate: validateLimitRange,
  columns: describeColumns<LimitRange>('limitranges', [nameColumn, creationTimeColumn]),
});
