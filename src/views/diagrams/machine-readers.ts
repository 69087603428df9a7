/** Reads what diagrams need from a machine. These functions run in the machine's thread. */
import type { Files, Machine, Process } from '../../host/index.ts';
import { hypervisor } from '../../host/kernel-facts/hypervisor.ts';
import { kernelRelease } from '../../host/kernel-facts/index.ts';
import { storedPrefix } from '../../host/files/large-files.ts';
import { type Container, runtimeOf } from '../../host/runtime/index.ts';
import type { ContainerSandbox } from '../../host/runtime/container.ts';
import { standaloneContainersOf } from '../../host/runtime/standalone.ts';
import { systemdOf } from '../../host/systemd/index.ts';
import type { ConfigBinding } from './config-bindings.ts';
import type { MachineData, RunningContainer } from './machine-data.ts';

const maxFiles = 3;
const maxContainers = 3;

export interface DirectoryListing {
  /** The last written entries. A directory's name ends in a slash. */
  readonly files: readonly { readonly name: string; readonly lastLine: string }[];
  readonly moreFiles: number;
}

export interface ConfigValue {
  readonly isRunning: boolean;
  readonly value: string | undefined;
}

const runningContainers = (machine: Machine): Container[] =>
  [...(runtimeOf(machine)?.containers.values() ?? [])].filter(
    ({ process }) => machine.isOn && process?.isRunning === true,
  );

/** Returns the variables and files that the running containers of a Pod have now. */
export function readConfigValues(
  machine: Machine,
  uid: string,
  bindings: readonly ConfigBinding[],
): ConfigValue[] {
  const running = runningContainers(machine).filter(({ sandbox }) => sandbox.config.uid === uid);
  return bindings.map(({ container, via, name }) => {
    const found = running.find(({ config }) => config.name === container);
    const variable = found && Object.hasOwn(found.env, name) ? found.env[name] : undefined;
    const value = via === 'env' ? variable : found?.files.read(name);
    return { isRunning: found !== undefined, value };
  });
}

/** Lists a directory, or a single file. Returns undefined if it does not exist. */
export function readDirectory(
  { files }: Machine,
  path: string,
  hasText: boolean,
): DirectoryListing | undefined {
  const root = files.stat(path);
  if (root === undefined) return undefined;
  const paths =
    root.type === 'file' ? [path] : (files.list(path) ?? []).map((name) => `${path}/${name}`);
  const newest = paths.toSorted((a, b) => files.writtenAt(b) - files.writtenAt(a));
  const listed = newest
    .slice(0, maxFiles)
    .toSorted()
    .map((each) => {
      const entry = files.entry(each);
      const name = each.slice(each.lastIndexOf('/') + 1) + (entry?.type === 'directory' ? '/' : '');
      const isRead = hasText && entry?.type === 'file' && entry.isGenerated !== true;
      return { name, lastLine: isRead ? lastLineOf(storedPrefix(entry.text)) : '' };
    });
  return { files: listed, moreFiles: paths.length - listed.length };
}

function lastLineOf(text: string): string {
  const trimmed = text.trimEnd();
  const line = trimmed.slice(trimmed.lastIndexOf('\n') + 1).slice(0, 80);
  return /[^\P{C}\t]/u.test(line) ? '' : line;
}

export function readLayers(machine: Machine): MachineData {
  const { name, isOn, files, description } = machine;
  const standalone = [...standaloneContainersOf(machine).values()];
  const running = [
    ...runningContainers(machine),
    ...standalone.filter(({ process }) => isOn && process?.isRunning === true),
  ];
  const own = running.filter(({ sandbox }) => !sandbox.config.namespace.startsWith('kube-'));
  const candidates = own.length > 0 ? own : running;
  // Different images come first, and newer containers before older ones.
  const perImage = new Map(candidates.map((each) => [each.config.image, each]));
  const ranked = new Set([...[...perImage.values()].toReversed(), ...candidates.toReversed()]);
  const chosen = [...ranked].slice(0, maxContainers);
  const shown = candidates.filter((each) => chosen.includes(each));
  const services = isOn ? [...(systemdOf(machine)?.services.values() ?? [])] : [];
  return {
    name,
    isOn,
    containers: shown.map((container) => describeContainer(container, machine)),
    moreContainers: running.length - shown.length,
    daemons: services.flatMap(({ process }) =>
      process?.isRunning === true ? [{ name: commandOf(process), pid: process.pid }] : [],
    ),
    distribution: distributionOf(files),
    kernel: isOn ? kernelRelease(files) : '',
    cpus: description.cpus,
    memoryBytes: description.memoryBytes,
    hypervisor: hypervisor.model,
  };
}

function describeContainer(
  container: Container | Container<ContainerSandbox>,
  { processes }: Machine,
): RunningContainer {
  const { id, sandbox, config, files } = container;
  const process = container.process as Process;
  return {
    id,
    pod: sandbox.config.namespace === '' ? '' : sandbox.config.name,
    name: config.name,
    image: config.image.slice(config.image.lastIndexOf('/') + 1),
    distribution: distributionOf(files),
    command: commandOf(process),
    pidInside: process.pidFor(process),
    pidOnHost: process.pid,
    moreProcesses: [...processes.values()].filter((each) => each.container === id).length - 1,
  };
}

/** Returns `nginx` for `/usr/sbin/nginx -g …` and for `nginx: master process`. */
const commandOf = ({ args: [first = ''] }: Process): string =>
  first.split(/[: ]/, 1)[0]?.split('/').at(-1) ?? '';

export const distributionOf = (files: Files): string =>
  /^PRETTY_NAME="?([^"\n]*)/m.exec(files.read('/etc/os-release') ?? '')?.[1] ?? '';
