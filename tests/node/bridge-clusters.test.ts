/** Tests that a served world gives real clients each of its clusters. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { CoreV1Api, KubeConfig } from '@kubernetes/client-node';
import { expect, onTestFinished, test } from 'vitest';
import { serveApi } from '../../src/cli/bridge/serve-api.ts';
import { PacedWorld } from '../../src/cli/paced-world.ts';
import { defaultEpoch } from '../../src/world/definition.ts';
import { World, type WorldDefinition, worldByName } from '../../src/world/index.ts';

test('each context of the kubeconfig reaches its own cluster', { timeout: 120_000 }, async () => {
  const definition = worldByName('two-clusters') as WorldDefinition;
  const world = new World({
    ...{ definition, seed: 1, epoch: defaultEpoch, logsTransitions: false },
    answer: (client, message) => paced.answer(client, message),
  });
  const paced: PacedWorld = new PacedWorld(world, 1);
  // By now the nodes have registered.
  world.runUntil(15_000);
  const folder = await mkdtemp(path.join(tmpdir(), 'kubarium-test-'));
  const options = {
    ...{ host: '127.0.0.1', port: 0, token: 'secret', isHttp: true, certs: undefined },
    kubeconfig: path.join(folder, 'config'),
    users: [{ commonName: 'jane', organizations: [] }],
  };
  const api = await serveApi(options, paced, () => false, definition);
  paced.start();
  onTestFinished(async () => {
    api.stop();
    paced.stop();
    await rm(folder, { recursive: true });
  });
  const config = new KubeConfig();
  config.loadFromFile(api.kubeconfig);
  const nodesOf = async (context: string) => {
    config.setCurrentContext(context);
    const { items } = await config.makeApiClient(CoreV1Api).listNode();
    return items.map(({ metadata }) => metadata?.name);
  };
  expect(await nodesOf(config.currentContext)).toEqual(['member1-control-plane', 'member1-worker']);
  expect(await nodesOf('member2')).toEqual(['member2-control-plane', 'member2-worker']);
  await expect(nodesOf('jane@member2')).rejects.toMatchObject({ code: 403 });
});
