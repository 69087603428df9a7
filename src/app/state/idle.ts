import type { Playback } from '../../worker/protocol.ts';

/** How it plays while there is no world. */
export const IDLE: Playback = {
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
