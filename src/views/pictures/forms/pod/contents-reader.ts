/** Reads a Pod's containers from its node's runtime. It runs in the machine's thread. */
import type { Machine } from '../../../../host/index.ts';
import { kernelRelease } from '../../../../host/kernel-facts/index.ts';
import { type Container, runtimeOf } from '../../../../host/runtime/index.ts';
import { distributionOf } from '../../../diagrams/machine-readers.ts';

export interface ContentsQuery {
  readonly type: 'pod-contents';
  readonly uid: string;
  /** The images whose stop signal is wanted. The containers may be gone. */
  readonly images: readonly string[];
  /** The files to look for in each container. */
  readonly paths: readonly string[];
}

export interface ProcessReading {
  readonly command: string;
  readonly pid: number;
  readonly pidOnNode: number;
}

/** One run of one container. */
export interface RunReading {
  readonly name: string;
  readonly command: string;
  readonly distribution: string;
  /** Equal for containers that see each other's processes. */
  readonly pidNamespace: string;
  readonly processes: readonly ProcessReading[];
  readonly memoryBytes: number;
  /** The names in each mounted directory, by mount path. */
  readonly mounts: Readonly<Record<string, readonly string[]>>;
  /** Those of the query's paths that exist. */
  readonly paths: readonly string[];
  readonly logLength: number;
  readonly lastLines: readonly string[];
}

export interface PodContents {
  readonly kernel: string;
  readonly stopSignals: Readonly<Record<string, string | undefined>>;
  /** Oldest first. */
  readonly runs: readonly RunReading[];
}

const maxLogLines = 60;

export function readContents(machine: Machine, { uid, images, paths }: ContentsQuery): PodContents {
  const runtime = machine.isOn ? runtimeOf(machine) : undefined;
  const containers = [...(runtime?.containers.values() ?? [])].filter(
    ({ sandbox }) => sandbox.config.uid === uid,
  );
  return {
    kernel: runtime ? kernelRelease(machine.files) : '',
    stopSignals: Object.fromEntries(
      images.map((name) => [name, runtime?.findImage(name)?.stopSignal]),
    ),
    runs: containers
      .toSorted((a, b) => a.config.attempt - b.config.attempt)
      .map((container) => readRun(container, machine, paths)),
  };
}

function readRun(
  container: Container,
  { processes }: Machine,
  paths: readonly string[],
): RunReading {
  const { id, config, image, files, log, memory } = container;
  const command =
    config.command.length > 0
      ? [...config.command, ...config.args]
      : [...image.entrypoint, ...(config.args.length > 0 ? config.args : image.command)];
  return {
    name: config.name,
    command: command.join(' '),
    distribution: distributionOf(files),
    pidNamespace: config.pidNamespace ?? id,
    processes: [...processes.values()]
      .filter((each) => each.container === id && each.isRunning)
      .map((each) => ({
        command: each.args.join(' '),
        pid: each.pidFor(each),
        pidOnNode: each.pid,
      })),
    memoryBytes: memory.workingSetBytes,
    mounts: Object.fromEntries(
      config.mounts.map((mount) => [
        mount.containerPath,
        (mount.files.list(mount.from) ?? []).filter((name) => !name.startsWith('..')),
      ]),
    ),
    paths: paths.filter((path) => files.stat(path) !== undefined),
    logLength: log.lines.length,
    lastLines: log.lines.slice(-maxLogLines).map(({ text }) => text),
  };
}
