import type { Pod } from '../../api/types.gen.ts';
import { runtimeOf } from '../../host/runtime/index.ts';
import { standaloneContainersOf } from '../../host/runtime/standalone.ts';
import { type LivenessInvariant, nameOf, type SafetyInvariant } from './invariant.ts';

/** Every container process belongs to a container in a live sandbox. */
export const processesHaveSandboxes: LivenessInvariant = {
  holds: 'settles',
  name: 'processes of containers belong to live sandboxes',
  withinMs: 60_000,
  check(view) {
    const wrong: string[] = [];
    for (const machine of view.machines.values()) {
      const runtime = runtimeOf(machine);
      if (runtime === undefined || !machine.isOn) continue;
      for (const { pid, container, program } of machine.processes.values()) {
        if (container === undefined || program.name === 'pause') continue;
        if (standaloneContainersOf(machine).has(container)) continue;
        const sandbox = runtime.containers.get(container)?.sandbox;
        if (sandbox?.isReady === true && runtime.sandboxes.has(sandbox.id)) continue;
        wrong.push(`process ${pid} (${program.name}) on ${machine.name} has no live sandbox`);
      }
    }
    return wrong;
  },
};

/** A kubelet removes a Pod from the API only after all its containers have stopped. */
export const containersStopBeforeRemoval: SafetyInvariant = {
  holds: 'always',
  name: 'containers stop before their Pod is removed',
  check(view, change) {
    if (change.type !== 'write' || !change.isGone || change.object.kind !== 'Pod') return [];
    // A forced deletion takes two writes, and an update between them becomes the second.
    if (change.request !== 'delete') return [];
    const [, node = ''] = /^system:node:(.*)$/.exec(change.user) ?? [];
    const machine = view.machines.get(node);
    if (machine === undefined) return [];
    return (runtimeOf(machine)?.recordsOf(change.object.metadata.uid).containers ?? [])
      .filter(({ state }) => state === 'running')
      .map(
        ({ config }) =>
          `${nameOf(change.object)} was removed while its container ${config.name} is running`,
      );
  },
};

/** No process runs on a machine without power. */
export const noProcessesWhenOff: LivenessInvariant = {
  holds: 'settles',
  name: 'nothing runs on a machine that is off',
  withinMs: 0,
  holdsDuringFaults: true,
  check: (view) =>
    [...view.machines.values()]
      .filter(({ isOn, processes }) => !isOn && processes.size > 0)
      .map(({ name }) => `processes run on ${name}, which is off`),
};

/** Every live sandbox belongs to a Pod. */
export const sandboxesHavePods: LivenessInvariant = {
  holds: 'settles',
  name: 'sandboxes belong to Pods',
  withinMs: 120_000,
  check(view) {
    const keys = new Set<string>();
    for (const { metadata, spec } of view.of<Pod>('Pod').values()) {
      keys.add(`${spec?.nodeName} ${metadata.namespace}/${metadata.name}`);
    }
    const wrong: string[] = [];
    for (const machine of view.machines.values()) {
      if (!machine.isOn) continue;
      for (const { isReady, config } of runtimeOf(machine)?.sandboxes.values() ?? []) {
        const pod = `${config.namespace}/${config.name}`;
        if (!isReady || keys.has(`${machine.name} ${pod}`)) continue;
        wrong.push(`the sandbox of ${pod} on ${machine.name} belongs to no Pod`);
      }
    }
    return wrong;
  },
};
