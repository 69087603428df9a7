import { expect, it } from 'vitest';
import { Heartbeats } from './heartbeats.ts';

/** A node's Ready status, heartbeat time and Lease time. Rounds are 55 s apart. */
type Round = [status?: string, heartbeat?: string, lease?: string];

it.each<[string, Round[], boolean, boolean]>([
  ['a renewed Lease is a heartbeat', [['True'], ['True', '', 'new']], false, false],
  ['a posted status is a heartbeat', [['True'], ['True', 'new']], false, false],
  ['the status Unknown is no heartbeat', [['False'], ['Unknown', 'new']], true, false],
  ['a node without a status has a minute', [[], []], false, false],
  ['a ready node that falls silent is cut off', [['True'], ['True']], true, true],
  ['a node is cut off until it is ready', [['True'], ['True'], ['False', 'new']], false, true],
])('%s', (_, rounds, isSilent, isCutOff) => {
  const heartbeats = new Heartbeats(50_000, 0);
  for (const [index, [status, lastHeartbeatTime = '', lease]] of rounds.entries()) {
    const ready = status ? { type: 'Ready', status, lastHeartbeatTime } : undefined;
    heartbeats.observe(ready, lease, index * 55_000);
  }
  expect(heartbeats).toMatchObject({ isSilent, isCutOff });
});
