/** Checks a fault before it becomes an input, because a world ignores one that has no target. */
import type { ScriptWorld } from '../cli/script-world.ts';
import { explainRefusedFault, isHollowTarget } from '../host/fleet/fleet.ts';
import { runtimeOf } from '../host/runtime/index.ts';
import { systemdOf } from '../host/systemd/systemd-manager.ts';
import type { HoldAction } from '../lib/holds.ts';
import type { Pod } from '../api/types.gen.ts';
import type { Fault as WorldFault, World } from '../world/index.ts';
import {
  check,
  numberFrom,
  object,
  readOptions,
  type Rule,
  text,
  unknownName,
  wholeNumber,
} from './arguments.ts';
import { machineNamed } from './files.ts';
import type { Fault } from './kubarium.d.ts';
import { scopeRules, selectCluster } from './objects.ts';

type PodFault = Extract<Fault, { pod: string }>;

const requiredFields: Record<Fault['do'], Readonly<Record<string, Rule>>> = {
  'power-off': { machine: text },
  'power-on': { machine: text },
  'cut-cable': { machine: text },
  'mend-cable': { machine: text },
  partition: { machine: text, other: text },
  reunite: { machine: text, other: text },
  'slow-disk': { machine: text, fsyncMs: numberFrom(1) },
  'mend-disk': { machine: text },
  'stop-unit': { machine: text, unit: text },
  'start-unit': { machine: text, unit: text },
  'kill-process': { machine: text, pid: wholeNumber() },
  'kill-pause': { pod: text },
  'kill-container': { pod: text, container: text },
} satisfies Record<Exclude<WorldFault['do'], HoldAction['do']>, unknown>;

/** Checks a fault's fields, and returns a copy. */
export function readFault(fault: Fault): Fault {
  const expected = "an object such as { do: 'power-off', machine: 'worker-1' }";
  check('the fault', fault, {
    expected,
    accepts: (value) => object.accepts(value) && 'do' in fault,
  });
  if (!Object.hasOwn(requiredFields, fault.do))
    throw unknownName('fault', fault.do, Object.keys(requiredFields));
  const required = requiredFields[fault.do];
  const copy = readOptions(fault, { do: text, ...required, ...('pod' in required && scopeRules) });
  for (const [name, rule] of Object.entries(required)) check(name, Reflect.get(copy, name), rule);
  return copy;
}

export function applyFault(booted: ScriptWorld, fault: Fault): void {
  if ('pod' in fault) return booted.apply({ type: 'fault', fault: resolvePodFault(booted, fault) });
  checkMachineFault(booted.world, fault);
  booted.apply({ type: 'fault', fault });
  // A partition is stored on its first machine, but the caller may name them in either order.
  if (fault.do === 'reunite')
    booted.apply({
      type: 'fault',
      fault: { ...fault, machine: fault.other, other: fault.machine },
    });
}

function checkMachineFault(world: World, fault: Exclude<Fault, PodFault>): void {
  const { fleet } = world.definition;
  if (fleet && isHollowTarget(fleet, fault.machine)) {
    if (fault.do === 'power-off' || fault.do === 'power-on') return;
    throw new Error(explainRefusedFault(fleet, fault.do, fault.machine));
  }
  const machine = machineNamed(world, fault.machine);
  if ('other' in fault && machineNamed(world, fault.other) === machine)
    throw new Error(`${fault.do} needs two different machines`);
  if ('pid' in fault && !machine.processes.has(fault.pid))
    throw new Error(`${machine.name} has no process ${fault.pid}`);
  if (!('unit' in fault)) return;
  if (!machine.isOn) throw new Error(`${machine.name} is powered off`);
  if (systemdOf(machine)?.has(fault.unit) !== true)
    throw new Error(`${machine.name} has no unit "${fault.unit}"`);
}

function resolvePodFault({ world, engine }: ScriptWorld, given: PodFault): WorldFault {
  const { namespace = 'default', cluster: wanted, ...fault } = given;
  const cluster = selectCluster(world.definition, wanted);
  const pod = engine.observer.cluster.forCluster(cluster).find<Pod>('Pod', fault.pod, namespace);
  if (pod === undefined) throw new Error(`the namespace ${namespace} has no Pod "${fault.pod}"`);
  const { fleet } = world.definition;
  const node = pod.spec?.nodeName ?? '';
  if (fleet && isHollowTarget(fleet, node))
    throw new Error(explainRefusedFault(fleet, fault.do, node));

  const runtimes = [...world.machines.values()]
    .filter(({ description }) => description.cluster === cluster)
    .flatMap((machine) => runtimeOf(machine) ?? []);
  const sandboxes = runtimes
    .flatMap((runtime) => [...runtime.sandboxes.values()])
    .filter(({ config }) => config.namespace === namespace && config.name === fault.pod);
  if (!sandboxes.some(({ pause }) => pause?.isRunning))
    throw new Error(`the Pod ${fault.pod} is not running`);
  const running = runtimes
    .flatMap((runtime) => [...runtime.containers.values()])
    .filter(({ sandbox, process }) => sandboxes.includes(sandbox) && process?.isRunning);
  if ('container' in fault && !running.some(({ config }) => config.name === fault.container))
    throw new Error(`the Pod ${fault.pod} has no running container "${fault.container}"`);
  return { ...fault, namespace, ...(cluster && { cluster }) };
}
