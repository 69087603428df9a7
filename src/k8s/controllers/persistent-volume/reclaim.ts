/**
 * Marks a volume whose claim is gone as Released, and then applies its reclaim policy. Upstream:
 * pkg/controller/volume/persistentvolume/pv_controller.go (reclaimVolume).
 */
import type { PersistentVolume } from '../../../api/types.gen.ts';
import { type ReconcileResult, nothingToDo } from '../../client/index.ts';
import { updateVolumePhase } from './phase.ts';

export function reclaimVolume(volume: PersistentVolume, nowMs: number): ReconcileResult {
  const phase = volume.status?.phase;
  if (phase !== 'Released' && phase !== 'Failed') {
    return { writes: [updateVolumePhase(volume, 'Released', nowMs)] };
  }
  const { persistentVolumeReclaimPolicy: policy } = volume.spec;
  if (policy !== 'Delete' || volume.metadata.deletionTimestamp !== undefined) return nothingToDo;
  const { name, annotations } = volume.metadata;
  // An external provisioner deletes the volumes that it created, and those of its CSI driver.
  if (volume.spec.csi !== undefined) return nothingToDo;
  const provisioner = annotations?.['pv.kubernetes.io/provisioned-by'];
  if (provisioner !== undefined && !provisioner.startsWith('kubernetes.io/')) return nothingToDo;
  const problem = deletionProblem(volume);
  if (problem === undefined) {
    return {
      writes: [
        {
          verb: 'delete',
          kind: 'PersistentVolume',
          key: name,
          accepts: [404],
          because: ['the claim of {} is gone, and its policy is Delete', name],
        },
      ],
    };
  }
  if (phase === 'Failed') return nothingToDo;
  return {
    writes: [updateVolumePhase(volume, 'Failed', nowMs, problem)],
    events: [
      {
        about: volume,
        draft: { type: 'Warning', reason: 'VolumeFailedDelete', message: problem },
      },
    ],
  };
}

/** Returns why a volume cannot be deleted here. Only hostPath volumes under /tmp can be. */
function deletionProblem({ metadata, spec }: PersistentVolume): string | undefined {
  if (spec.hostPath === undefined) {
    return (
      `error getting deleter volume plugin for volume "${metadata.name}": ` +
      'no deletable volume plugin matched'
    );
  }
  const { path } = spec.hostPath;
  return /^\/tmp\/.+/.test(path)
    ? undefined
    : `host_path deleter only supports /tmp/.+ but received provided ${path}`;
}
