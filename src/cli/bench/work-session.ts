/** Generates a session at a learner's pace: a command every 20 seconds. */
import type { SessionFile } from '../../session/session-file.ts';
import { defaultWorld } from '../../lib/kubernetes/world-name.ts';
import { defaultEpoch } from '../../world/definition.ts';
import { mainTerminal } from '../../world/inputs/input-handler.ts';

const openAt = 120_000;
const commands = [
  'create deploy web --image=nginx --replicas=2',
  'get pods',
  'expose deploy web --port 80',
  'describe deploy web',
  'scale deploy web --replicas 4',
  'get all',
  'set image deploy/web nginx=nginx:1.28',
  'get rs',
  'get events',
  'delete deploy,svc web',
];

export function workSession(minutes: number): SessionFile {
  const inputs = Array.from({ length: minutes * 3 }, (_, i) => ({
    at: openAt + 10_000 + i * 20_000,
    input: {
      type: 'line',
      terminal: mainTerminal,
      text: `kubectl ${commands[i % commands.length]}`,
    } as const,
  }));
  const until = openAt + minutes * 60_000;
  const format = { format: 'kubarium-session', version: 1 } as const;
  return { ...format, world: defaultWorld, seed: 1, epoch: defaultEpoch, inputs, until };
}
