import type { Playback } from '../../worker/protocol.ts';

/** The playback state before a world is open. */
export const IDLE_PLAYBACK: Playback = {
  isPlaying: false,
  pace: 'explain',
  factor: 0,
  openAt: 0,
  until: 0,
  branch: '',
  branches: [],
  canUndo: false,
  isSeeking: false,
};
