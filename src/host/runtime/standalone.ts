/** The running containers of a machine that belong to no Pod: those of Docker and Podman. */
import type { Machine } from '../machine.ts';
import type { Process } from '../process.ts';
import type { Container, ContainerSandbox } from './container.ts';
import { addWork, keepBusy } from './cpu.ts';
import { recordMemory } from './memory.ts';
import { type ContainerRuntime, runtimeOf } from './runtime.ts';

type StandaloneContainers = Map<string, Container<ContainerSandbox>>;

const byMachine = new WeakMap<Machine, StandaloneContainers>();

/** Returns the containers by id. Their engine adds and removes them. */
export function standaloneContainersOf(machine: Machine): StandaloneContainers {
  const all: StandaloneContainers = byMachine.get(machine) ?? new Map();
  byMachine.set(machine, all);
  return all;
}

/** Records the CPU and the memory that the processes of containers use. */
export type UsageRecorder = Pick<ContainerRuntime, 'useMemory' | 'useCpu' | 'keepBusy'>;

/** Returns the recorder for a process: that of its standalone container, or the machine's runtime. */
export function usageRecorderOf({
  machine,
  container: id = '',
}: Process): UsageRecorder | undefined {
  const container = byMachine.get(machine)?.get(id);
  if (container === undefined) return runtimeOf(machine);
  return {
    useMemory(process, bytes) {
      if (!(bytes >= 0)) return;
      recordMemory(container, process, bytes);
      const { memoryLimitBytes = Infinity } = container.config;
      if (container.memoryBytes > Math.min(memoryLimitBytes, machine.description.memoryBytes))
        container.killOutOfMemory();
    },
    useCpu: (_, ms) => void (ms >= 0 && addWork(container, ms)),
    keepBusy: (process, millis) => void (millis >= 0 && keepBusy(container, process, millis)),
  };
}

/** Returns the CPU limit of a process's container in thousandths of a core, if it has one. */
export function cpuLimitOf({ machine, container: id = '' }: Process): number | undefined {
  const container = byMachine.get(machine)?.get(id) ?? runtimeOf(machine)?.containers.get(id);
  return container?.config.cpuLimitMillis;
}
