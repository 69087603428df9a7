/** Returns the write that sets a volume's phase. */
import type { PersistentVolume } from '../../../api/types.gen.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import type { ApiWrite } from '../../client/index.ts';

export const updateVolumePhase = (
  volume: PersistentVolume,
  phase: string,
  nowMs: number,
  message?: string,
): ApiWrite => ({
  verb: 'update',
  kind: 'PersistentVolume',
  key: volume.metadata.name,
  subresource: 'status',
  body: {
    ...volume,
    status: {
      phase,
      lastPhaseTransitionTime: formatTime(nowMs),
      ...(message === undefined ? {} : { message }),
    },
  },
  because: ['{} is {}', volume.metadata.name, phase],
});
