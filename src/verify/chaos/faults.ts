/** The random faults of a chaos run. Each lasting fault is repaired after a while. */
import type { SeededRandom, Ms } from '../../kernel/index.ts';
import { runtimeOf } from '../../host/runtime/index.ts';
import { isNode } from '../../world/definition.ts';
import type { Fault } from '../../world/inputs/input.ts';
import {
  type ChaosAction,
  type ChaosContext,
  type ChaosStep,
  randomControlPlane,
  randomWorker,
} from './actions.ts';

/** Returns a step that injects or repairs a fault. */
export const faultStep = (what: Fault, afterMs: Ms = 0): ChaosStep => ({
  afterMs,
  input: { type: 'fault', fault: what },
});

/** Returns a random duration: mostly short, sometimes long enough for the cluster to notice. */
export const randomDuration = (random: SeededRandom): Ms =>
  random.pick([2_000, 15_000, 60_000, 400_000]);

/** Returns an action that breaks a random machine, and repairs it later. */
const temporaryFault =
  (broken: 'power-off' | 'cut-cable', repair: 'power-on' | 'mend-cable') =>
  (context: ChaosContext): readonly ChaosStep[] => {
    const machine =
      context.random.below(5) === 0 ? randomControlPlane(context) : randomWorker(context);
    if (machine === undefined) return [];
    return [
      faultStep({ do: broken, machine }),
      faultStep({ do: repair, machine }, randomDuration(context.random)),
    ];
  };

interface Running {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  readonly cluster?: string;
}

/** Returns a random running container. */
function randomContainer({ random, view, cluster }: ChaosContext): Running | undefined {
  const running: Running[] = [];
  for (const machine of view.machines.values()) {
    for (const { config, sandbox, process } of runtimeOf(machine)?.containers.values() ?? []) {
      if (process?.isRunning !== true) continue;
      const { namespace, name: pod } = sandbox.config;
      running.push({ namespace, pod, container: config.name, ...(cluster && { cluster }) });
    }
  }
  return running.length === 0 ? undefined : random.pick(running);
}

export const faultActions: readonly ChaosAction[] = [
  {
    name: 'kill container',
    weight: 5,
    steps: (context) => {
      const found = randomContainer(context);
      return found === undefined ? [] : [faultStep({ do: 'kill-container', ...found })];
    },
  },
  {
    name: 'kill pause',
    weight: 4,
    steps: (context) => {
      const found = randomContainer(context);
      if (found === undefined) return [];
      const { container: _, ...pod } = found;
      return [faultStep({ do: 'kill-pause', ...pod })];
    },
  },
  { name: 'power', weight: 2, steps: temporaryFault('power-off', 'power-on') },
  { name: 'cable', weight: 3, steps: temporaryFault('cut-cable', 'mend-cable') },
  {
    name: 'stop unit',
    weight: 2,
    steps: (context) => {
      const machine = randomWorker(context);
      if (machine === undefined) return [];
      const unit = context.random.pick(['kubelet', 'containerd']);
      return [
        faultStep({ do: 'stop-unit', machine, unit }),
        faultStep({ do: 'start-unit', machine, unit }, randomDuration(context.random)),
      ];
    },
  },
];

/** Returns the steps that repair everything that these faults can break. */
export const repairSteps = ({ view }: ChaosContext): readonly ChaosStep[] =>
  [...view.machines.values()].flatMap(({ name: machine, description, exists }) => {
    if (!exists || description.isManaged) return [];
    const repair = [
      faultStep({ do: 'power-on', machine }),
      faultStep({ do: 'mend-cable', machine }),
    ];
    if (!isNode(description)) return repair;
    return [
      ...repair,
      ...['containerd', 'kubelet'].map((unit) =>
        faultStep({ do: 'start-unit', machine, unit }, 1_000),
      ),
    ];
  });
