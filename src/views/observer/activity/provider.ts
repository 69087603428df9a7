/** Narrates machines that are created or deleted, and a provider's disks. */
import type { PersistentVolume } from '../../../api/types.gen.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import type { DiskRecord, InstanceRecord } from '../../../trace/records.ts';
import { diskSizeText } from '../../provider-views.ts';
import type { MachineFactsByName } from '../machine-view.ts';
import { diskChangeOf } from '../provider.ts';
import { type ActivityDraft, draft, learner, narratedMachine } from './draft.ts';

const provider = 'provider';

/** Without a provider, the learner's own command has asked for it. */
export function instanceActivity(
  at: number,
  { machine, exists }: InstanceRecord,
  machines: MachineFactsByName,
): ActivityDraft {
  const isCloud = [...machines.values()].some(({ description }) => description.isManaged);
  return draft(at, isCloud ? provider : learner, exists ? 'machine-created' : 'machine-deleted', {
    things: [narratedMachine(machine)],
  });
}

export class DiskActivities {
  private readonly known = new Map<string, DiskRecord>();

  activityOf(at: number, record: DiskRecord, cluster: ClusterState): ActivityDraft | undefined {
    const before = this.known.get(record.id);
    const did = diskChangeOf(before, record);
    if (did === undefined) return undefined;
    const volume = [...cluster.of<PersistentVolume>('PersistentVolume').values()].find(
      ({ spec }) => spec?.csi?.volumeHandle === record.id,
    );
    const facts = {
      zone: record.zone,
      size: diskSizeText(record.bytes),
      machine: record.machine ?? before?.machine ?? '',
      claim: volume?.spec?.claimRef?.name ?? '',
    };
    return draft(at, provider, did, { facts, about: record.id });
  }

  remember(record: DiskRecord): void {
    if (record.state === 'deleted') this.known.delete(record.id);
    else this.known.set(record.id, record);
  }
}
