/** Each of these seeds found a bug once. */
import { it } from 'vitest';
import { minute } from '../../src/kernel/index.ts';
import { chaos } from './chaos-run.ts';

it.each([
  [1, 3, 'a second, more urgent deletion kept a Pod that was all but gone'],
  [4, 3, 'systemctl ran on a machine without power, and its kubelet never came back'],
  [6, 3, 'the kubelet missed what died while its runtime was away'],
  [7, 3, 'a mended node stayed NotReady until its five-minute report'],
  [106, 4, 'Pods of a node that had been given up stayed unready for ever'],
  [202, 6, 'so did they when the kubelet had just been started again'],
])('SEED=%i (%i min): %s', (seed, forMinutes) =>
  chaos(seed, { withFaults: seed !== 1 }, forMinutes * minute),
);
