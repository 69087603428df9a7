/** Each of these seeds found a bug once. */
import { it } from 'vitest';
import { minute } from '../../src/kernel/index.ts';
import { chaos } from './chaos-run.ts';

it.each([
  [100063, 6, 'after two starts of the API server, controllers were given no time to back off'],
  [410353, 2, 'TCP doubled its wait though it was answered: a cut of 2 s cost a minute'],
  [700370, 10, 'an outage of 0.4 s was no excuse for a scheduler whose watch it had ended'],
  [910302, 3, 'an address of a write whose answer was lost stayed among the podIPs'],
  [108, 5, 'a ReplicaSet waited for ever for the end of a Pod that had gone before the answer'],
  [118, 5, 'a static Pod that came back never found its mirror, which nobody could delete'],
  [
    7006,
    2,
    'the range of a Node that was made anew went to another, and its Pods were still there',
  ],
])('SEED=%i of the swarm (%i min): %s', (seed, forMinutes) =>
  chaos(seed, { withFaults: true, isSwarm: true }, forMinutes * minute),
);
