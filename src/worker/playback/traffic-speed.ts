/** Limits explain speed while visitors send requests. */
import { minute, type Ms } from '../../kernel/index.ts';

/**
 * Playback hurries for this long after an action, which is enough for a lost node's Pods to be
 * replaced. A Pod that never gets ready would otherwise add hours of requests to every seek.
 */
const hurriedMs = 7 * minute;

/** Returns the top speed, from the simulated ms since the last action and since an outage began. */
export function trafficSpeedLimit(sinceAction: Ms, sinceOutage: Ms): number {
  if (sinceAction > hurriedMs) return 1;
  if (sinceOutage < 6_000) return 2;
  return sinceOutage < minute ? 5 : Infinity;
}
