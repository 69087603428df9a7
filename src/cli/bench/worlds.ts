/** Measures whole worlds: booting, idling, and starting a thousand Pods. */
import type { Deployment } from '../../api/types.gen.ts';
import type { JsonObject } from '../../lib/json.ts';
import { timeResolution, type TraceEntry } from '../../kernel/index.ts';
import { type TimedInput, World, type WorldDefinition } from '../../world/index.ts';
import { defaultEpoch } from '../../world/definition.ts';
import { selectWorld } from '../open-world.ts';
import { deployment, deployments } from './manifests.ts';
import type { WorldOptions } from '../../world/world.ts';
import { type Measurement, median, medianMs, timed } from './measure.ts';
import type { BenchOptions } from './options.ts';

export const definitionOf = (name: string): WorldDefinition => selectWorld(name).definition;

type TraceOptions = Pick<WorldOptions, 'sink' | 'logsTransitions'>;

function open(definition: WorldDefinition, options: TraceOptions = {}): World {
  const world = new World({
    definition,
    seed: 1,
    epoch: defaultEpoch,
    sink: () => undefined,
    ...options,
  });
  world.runUntil(definition.openAt);
  return world;
}

/** Measures the real ms from an empty world until the time at which the page opens. */
export function measureBoot(bareMs: number): Measurement[] {
  const [usual, cloud] = [definitionOf('three-nodes'), definitionOf('cloud')];
  // First and alone, as every release measures it.
  const ms = medianMs(5, () => void open(usual));
  // In turns, so that neither world runs only on code that the other has warmed up.
  const rounds = Array.from({ length: 5 }, () => ({
    usual: timed(() => void open(usual)),
    cloud: timed(() => void open(cloud)),
  }));
  const usualMs = median(rounds.map((round) => round.usual));
  const cloudMs = median(rounds.map((round) => round.cloud));
  return [
    { name: 'world boots', value: ms, unit: 'ms', aim: '<= 1000', bareSteps: ms / bareMs },
    {
      name: 'cloud boots, against three-nodes',
      value: cloudMs / usualMs,
      unit: 'times',
      aim: '<= 2',
      bareSteps: cloudMs / bareMs,
    },
  ];
}

/** Measures the simulated seconds per real second of an idle world. */
export function measureIdle(bareMs: number, name: string, aim: number): Measurement {
  const world = open(definitionOf(name));
  const simulated = 600_000;
  const ms = medianMs(3, () => world.runUntil(world.now + simulated));
  return {
    name: `idle ${name}`,
    value: simulated / ms,
    unit: 's/s',
    aim: `>= ${aim}`,
    bareSteps: ms / 600 / bareMs,
  };
}

function requestInput(
  at: number,
  id: number,
  method: 'POST' | 'PATCH' | 'DELETE',
  path: string,
  body: JsonObject,
): TimedInput {
  const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
  const credential = {
    type: 'certificate',
    commonName: 'kubernetes-admin',
    organizations: ['kubeadm:cluster-admins'],
  };
  const message = {
    type: 'request',
    id,
    request: { method, path, headers: { 'content-type': type }, credential, body },
  };
  return { at, input: { type: 'api', client: 1, message } };
}

export interface WorldWithDeployment {
  readonly world: World;
  /** Creates a Deployment, runs until all its Pods are Ready, and returns their number. */
  readonly startPods: (pods: number) => number;
}

export function openWithDeployment(
  definition: WorldDefinition,
  options: TraceOptions = {},
): WorldWithDeployment {
  let ready = 0;
  const sink = (entry: TraceEntry): void => {
    options.sink?.(entry);
    const object = entry.record['object'] as Deployment | undefined;
    if (entry.record.type !== 'write' || object?.kind !== 'Deployment') return;
    if (object.metadata.name === 'web') ready = object.status?.readyReplicas ?? 0;
  };
  const world = open(definition, { ...options, sink });
  const startPods = (pods: number): number => {
    const start = world.now;
    world.enter(
      requestInput(start + timeResolution, 1, 'POST', deployments, deployment('web', pods)),
    );
    while (ready < pods) {
      world.runUntil(world.now + 50);
      if (world.now - start > 1_800_000) throw new Error(`only ${ready} of ${pods} became Ready`);
    }
    return ready;
  };
  return { world, startPods };
}

/** Measures the time until a Deployment of 1,000 replicas on 100 nodes is Ready. */
export function measureThousandPods(
  bareMs: number,
  { pods = 1_000, nodes, runs }: BenchOptions,
): readonly Measurement[] {
  const definition = definitionOf(`nodes-${nodes}`);
  const simulated: number[] = [];
  const real: number[] = [];
  for (let run = 0; run < runs; run += 1) {
    const { world, startPods } = openWithDeployment(definition);
    real.push(timed(() => void startPods(pods)));
    simulated.push((world.now - definition.openAt) / 1_000);
  }
  const ms = median(real);
  const name = `${pods} Pods on ${nodes} nodes`;
  const bareSteps = ms / pods / bareMs;
  return [
    { name, value: pods / (ms / 1_000), unit: 'Pods/s', aim: '>= 1000', bareSteps },
    {
      name: `${name}, all Ready`,
      value: ms / 1_000,
      unit: 's',
      aim: '<= 1',
      bareSteps: ms / bareMs,
    },
    { name: `${name}, simulated`, value: median(simulated), unit: 's', bareSteps: 0 },
  ];
}
