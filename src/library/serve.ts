/** Serves a library's cluster with the bridge of `kubarium serve`. */
import { rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { type ApiOptions, serveApi } from '../cli/bridge/serve-api.ts';
import { execPaths } from '../cli/bridge/serve-exec.ts';
import { newToken } from '../cli/bridge/users.ts';
import { PacedWorld, type Simulation } from '../cli/paced-world.ts';
import type { ScriptWorld } from '../cli/script-world.ts';
import type { Clock } from './clock.ts';
import type { ServeOptions, Server } from './kubarium.d.ts';

/** A cluster keeps its token, so that a client can reconnect when it is served again. */
const tokens = new WeakMap<ScriptWorld, string>();

export async function serve(
  booted: ScriptWorld,
  clock: Clock,
  { port = 0, http = false, speed = 1 }: ServeOptions,
): Promise<Server> {
  const { world, scripts, inputs } = booted;
  const simulation: Simulation = {
    get now() {
      return world.now;
    },
    machines: world.machines,
    enter: ({ at, input }) => booted.enter(input, at),
    runUntil: (at) => world.runUntil(at),
  };
  const paced = new PacedWorld(simulation, speed, false, inputs);
  booted.answer = (client, message) => paced.answer(client, message);
  const token = tokens.get(booted) ?? newToken();
  tokens.set(booted, token);
  const options: ApiOptions = {
    token,
    host: '127.0.0.1',
    port,
    isHttp: http,
    certs: undefined,
    kubeconfig: undefined,
    users: [],
  };
  const api = await serveApi(options, paced, execPaths(scripts), world.definition);
  paced.start();
  clock.paced = paced;
  return {
    url: api.url,
    kubeconfig: api.kubeconfig,
    async close() {
      api.stop();
      paced.stop();
      clock.paced = undefined;
      await rm(dirname(api.kubeconfig), { recursive: true, force: true });
    },
  };
}
