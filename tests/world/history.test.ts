/**
 * The cluster view is drawn from the trace, so a write that is missing there leaves a stale Pod on
 * screen.
 */
import { expect, test } from 'vitest';
import type { TraceEntry } from '../../src/kernel/index.ts';
import { Player } from '../../src/session/player.ts';

test('the trace records a write even if the API server dies before etcd confirms it', () => {
  const written: unknown[] = [];
  let isAsked = false;
  const sink = ({ record: { type, key, verb, path } }: TraceEntry) => {
    if (type === 'write') written.push(key);
    isAsked ||= type === 'request' && verb === 'create' && String(path).endsWith('/configmaps');
  };
  const player = new Player({ world: 'one-node', seed: 1, epoch: 1_767_600_000_000, sink });
  const machine = player.world.machines.get('control-plane')!;
  const server = [...machine.processes.values()].find(
    ({ program }) => program.name === 'kube-apiserver',
  )!;
  isAsked = false;
  const text = 'kubectl create configmap unheard';
  player.plan({ at: player.world.now, input: { type: 'line', terminal: 'console', text } });
  for (let step = 0; step < 4_000 && !isAsked; step++) player.advance(0.25);
  // The disk is still writing.
  player.advance(0.25);
  server.kill('SIGKILL');
  player.advance(40_000);

  expect(player.command('console', 'kubectl get configmap unheard -o name')).toContain(
    'configmap/unheard',
  );
  expect(written).toContain('/registry/configmaps/default/unheard');
});
