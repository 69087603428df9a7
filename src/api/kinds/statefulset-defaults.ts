/**
 * Follows pkg/apis/apps/v1/defaults.go (SetDefaults_StatefulSet).
 */
import { releaseHas } from '../../lib/kubernetes/differences.ts';
import { baseRelease } from '../../lib/kubernetes/releases.ts';
import type { PersistentVolumeClaim, StatefulSet, StatefulSetSpec } from '../types.gen.ts';
import { fill, fillAbsent, mapField, mapItems, withField } from './path-copy.ts';
import { podTemplateDefaults } from './pod/defaults.ts';
import { claimDefaults } from './storage-defaults.ts';

export const statefulSetDefaults = (object: StatefulSet, release = baseRelease): StatefulSet =>
  mapField(object, 'spec', (spec) => specDefaults(spec, release));

function specDefaults(spec: StatefulSetSpec, release: string): StatefulSetSpec {
  let next = fillAbsent(fill(spec, { podManagementPolicy: 'OrderedReady' }), {
    replicas: 1,
    revisionHistoryLimit: 10,
  });
  next = mapField(next, 'template', podTemplateDefaults);
  next = withField(next, 'updateStrategy', strategyDefaults(next.updateStrategy ?? {}, release));
  const retention = fill(next.persistentVolumeClaimRetentionPolicy ?? {}, {
    whenDeleted: 'Retain',
    whenScaled: 'Retain',
  });
  next = withField(next, 'persistentVolumeClaimRetentionPolicy', retention);
  return mapField(next, 'volumeClaimTemplates', (claims) =>
    mapItems(claims, claimTemplateDefaults),
  );
}

type Strategy = NonNullable<StatefulSetSpec['updateStrategy']>;

function strategyDefaults(strategy: Strategy, release: string): Strategy {
  const next = strategy.type
    ? strategy
    : { ...strategy, type: 'RollingUpdate', rollingUpdate: strategy.rollingUpdate ?? {} };
  if (next.type !== 'RollingUpdate') return next;
  const limit = releaseHas(release, 'MaxUnavailableStatefulSet') && { maxUnavailable: 1 };
  return mapField(next, 'rollingUpdate', (rolling) =>
    fillAbsent(rolling, { ...limit, partition: 0 }),
  );
}

/** Claim templates are serialized as complete claims, with apiVersion and kind. */
const claimTemplateDefaults = (claim: PersistentVolumeClaim): PersistentVolumeClaim =>
  fill(claimDefaults(claim), { apiVersion: 'v1', kind: 'PersistentVolumeClaim' });
