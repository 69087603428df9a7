/** Reads a machine's files and containers once, in the machine's thread. Unlike a watch, it reports nothing to a lesson. */
import { homeOf } from '../../../../host/files/home.ts';
import type { Files, Machine } from '../../../../host/index.ts';
import { profileTexts } from '../../../../host/kernel-facts/apparmor.ts';
import { kernelRelease } from '../../../../host/kernel-facts/index.ts';
import { stackOf } from '../../../../host/net/stack.ts';
import { runtimeOf } from '../../../../host/runtime/index.ts';
import { standaloneContainersOf } from '../../../../host/runtime/standalone.ts';
import { inspectApiServer } from '../../../../k8s/apiserver/index.ts';
import {
  isWatchablePath,
  type Watch,
  type WatchedContainer,
  type WatchedDockerContainer,
  type WatchedFiles,
  type WatchedMachine,
} from '../../../../trace/watch-records.ts';

export interface SnapshotQuery extends Pick<
  Watch,
  'paths' | 'hasOverlay' | 'hasApiServer' | 'hasAppArmor'
> {
  readonly type: 'snapshot';
}

export interface MachineSnapshot extends WatchedMachine {
  readonly dockerContainers: readonly (WatchedDockerContainer &
    Pick<WatchedContainer, 'env' | 'files'>)[];
}

/** The kernel's files that are safe to read: others draw random numbers, or never end. */
const kernelSettings = /^\/proc\/(version$|sys\/(?!kernel\/random\/))/;

/** A machine that has not booted in the simulation has no such file. */
const releasePath = '/proc/sys/kernel/osrelease';

export function readSnapshot(machine: Machine, query: SnapshotQuery): MachineSnapshot {
  const read = (files: Files, home = ''): WatchedFiles =>
    Object.fromEntries(
      query.paths.flatMap((path) => {
        const target = files.follow(path.startsWith('/') ? path : `${home}/${path}`);
        const isSafe = isWatchablePath(target) || kernelSettings.test(target);
        const text = target === releasePath ? kernelRelease(files) : isSafe && files.read(target);
        return typeof text === 'string' ? [[path, text]] : [];
      }),
    );
  const isRunning = ({ state }: { readonly state: string }): boolean =>
    machine.isOn && state === 'running';
  const dropsOverlayFrom = query.hasOverlay && stackOf({ machine }).path.blockedTunnelPeers();
  const kubeApiserver = query.hasApiServer && inspectApiServer(machine);
  return {
    name: machine.name,
    files: read(machine.files, homeOf(machine.description.role)),
    containers: [...(runtimeOf(machine)?.containers.values() ?? [])]
      .filter(isRunning)
      .map(({ sandbox, config, env, files }) => {
        const { name: pod, namespace, uid } = sandbox.config;
        return { name: config.name, pod, namespace, uid, env, files: read(files) };
      }),
    dockerContainers: [...standaloneContainersOf(machine).values()]
      .filter(isRunning)
      .map(({ config: { name, image, labels }, env, files }) => ({
        ...{ name, image, labels, env },
        files: read(files),
      })),
    ...(dropsOverlayFrom && { dropsOverlayFrom }),
    ...(kubeApiserver && { kubeApiserver }),
    ...(query.hasAppArmor && { appArmorProfiles: profileTexts(machine.files) }),
  };
}
