/**
 * A volume with a zone or region label can be used only on nodes with the same label. A node without
 * any such label can use every volume. The rules are those of plugins/volumezone.
 */
import { type SchedulerPlugin, rejection } from '../plugin.ts';
import { claimKeys } from './volume-restrictions.ts';

const elsewhere = rejection(true, 'node(s) had no available volume zone');

const topologyKeys = ['topology.kubernetes.io/zone', 'topology.kubernetes.io/region'];

export const volumeZone: SchedulerPlugin = {
  name: 'VolumeZone',
  requeueOn: ['node added', 'node updated', 'volume changed'],
  filter: ({ pod }, _, view) => {
    const limits = claimKeys(pod).flatMap((claim) => {
      const name = view.get('PersistentVolumeClaim', claim)?.spec.volumeName ?? '';
      const labels = view.get('PersistentVolume', name)?.metadata.labels ?? {};
      // A volume in several zones joins them with two underscores.
      return topologyKeys.flatMap((key) =>
        labels[key] ? [{ key, values: labels[key].split('__') }] : [],
      );
    });
    if (limits.length === 0) return undefined;
    return ({ node: { metadata } }) => {
      const { labels = {} } = metadata;
      const isLocated = topologyKeys.some((key) => labels[key] !== undefined);
      const fits = limits.every(({ key, values }) => values.includes(labels[key] ?? ''));
      return isLocated && !fits ? elsewhere : undefined;
    };
  },
};
