/**
 * The CPU usage of containers: a constant base set by the image, plus the work that their programs
 * report.
 *
 * Simplified (Pods): A CPU limit caps the usage that is reported for a container, but slows down
 * only `kubarium/shop`. A Pod-level CPU limit caps each container separately.
 */
import type { Process } from '../process.ts';
import type { ContainerConfig } from './config.ts';
import type { Image } from './image.ts';

/** The fields of a container that determine its resource usage. */
export interface ResourceConsumer {
  readonly startedAt: number | undefined;
  readonly image: Image;
  readonly config: ContainerConfig;
  readonly memoryBytes: number;
  readonly swapBytes?: number;
}

const workMs = new WeakMap<ResourceConsumer, number>();

/** Records `ms` of work on one core for a container. */
export const addWork = (container: ResourceConsumer, ms: number): void => {
  workMs.set(container, (workMs.get(container) ?? 0) + ms);
};

/** A constant load in thousandths of a core, starting at `since` (ms since 1970). */
interface Load {
  readonly since: number;
  readonly millis: number;
}

const loads = new WeakMap<ResourceConsumer, Load>();

const processLoads = new WeakMap<Process, number>();

/** Sets a process's constant load in thousandths of a core, until it is set again or exits. */
export function keepBusy(container: ResourceConsumer, process: Process, millis: number): void {
  const own = processLoads.get(process);
  if (own === undefined) process.onExit(() => keepBusy(container, process, 0));
  processLoads.set(process, millis);
  const now = process.site.clock;
  const { since = now, millis: total = 0 } = loads.get(container) ?? {};
  addWork(container, ((now - since) * withinLimit(container, total)) / 1000);
  loads.set(container, { since: now, millis: total - (own ?? 0) + millis });
}

const withinLimit = ({ config }: ResourceConsumer, millis: number): number =>
  Math.min(config.cpuLimitMillis ?? Infinity, millis);

/**
 * Returns a container's total CPU time in ms.
 * @param now the time in ms since 1970.
 */
export function cpuMsOf(container: ResourceConsumer, now: number): number {
  const { startedAt, image, config } = container;
  if (startedAt === undefined || now <= startedAt) return 0;
  const { since = now, millis = 0 } = loads.get(container) ?? {};
  const most = ((now - startedAt) * (config.cpuLimitMillis ?? Infinity)) / 1000;
  const steady =
    (now - startedAt) * image.cpuMillis + (now - since) * withinLimit(container, millis);
  return Math.min(most, steady / 1000 + (workMs.get(container) ?? 0));
}

/** Returns a container's current CPU usage, in thousandths of a core. */
export const busyMillisOf = (container: ResourceConsumer): number =>
  withinLimit(container, container.image.cpuMillis + (loads.get(container)?.millis ?? 0));
