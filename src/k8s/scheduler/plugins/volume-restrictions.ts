/** Only one Pod in the cluster can use a ReadWriteOncePod claim. Upstream: plugins/volumerestrictions. */
import type { Pod } from '../../../api/types.gen.ts';
import type { PodInfo } from '../node-info.ts';
import { type SchedulerPlugin, rejection } from '../plugin.ts';

const inUse = rejection(
  false,
  'node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod',
);

/** Returns the keys of the claims that a Pod names. An ephemeral volume's claim has no other user. */
export const claimKeys = ({ metadata, spec }: Pod): readonly string[] =>
  (spec.volumes ?? []).flatMap(({ persistentVolumeClaim: claim }) =>
    claim === undefined ? [] : [`${metadata.namespace}/${claim.claimName}`],
  );

export const volumeRestrictions: SchedulerPlugin = {
  name: 'VolumeRestrictions',
  requeueOn: ['pod deleted', 'volume changed'],
  filter: ({ pod }, { nodes }, view) => {
    const exclusive = claimKeys(pod).filter((key) =>
      view.get('PersistentVolumeClaim', key)?.spec.accessModes?.includes('ReadWriteOncePod'),
    );
    if (exclusive.length === 0) return undefined;
    const isRival = (other: PodInfo): boolean =>
      claimKeys(other.pod).some((key) => exclusive.includes(key));
    return nodes.some(({ pods }) => [...pods.values()].some(isRival)) ? () => inUse : undefined;
  },
};
