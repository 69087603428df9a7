/** Brings a Pod's containers in line with its spec, by performing the steps of `planSync`. */
import { qosOf } from '../../api/kinds/pod/qos.ts';
import { allContainersOf, usedVolumesOf } from '../../api/kinds/pod/queries.ts';
import { workloadNameOf } from '../../api/kinds/pod/workload-name.ts';
import type { Pod, Secret, Volume } from '../../api/types.gen.ts';
import { type RuntimeResult, rpcText, type Sandbox } from '../../host/runtime/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { MountError, NotAttachedError } from './claims.ts';
import {
  hostnameProblem,
  kernelHostnameOf,
  wantsClusterDns,
  writePodFiles,
} from './container-config.ts';
import { collectGarbage, purgeInitContainers } from './container-gc.ts';
import { ContainerStart } from './container-start.ts';
import { killPod, stopContainer } from './container-stop.ts';
import { events } from './events.ts';
import { planSync, PodView } from './pod-actions.ts';
import { containerSettings, podMemoryLimit, podSettings } from './cgroup-settings.ts';
import type { PodSyncState, SyncContext } from './sync-context.ts';
import { waitFor } from './task.ts';
import { allocateHostIds } from './user-namespaces.ts';
import type { MountedVolume } from './volumes.ts';

/** Syncs a Pod's containers. Returns false if something failed and must be retried. */
export function* syncContainers(kubelet: SyncContext, work: PodSyncState): Coroutine<boolean> {
  const { pod } = work;
  const view = new PodView(kubelet.runtime.recordsOf(pod.metadata.uid));
  let { sandbox } = view;
  let hasFailed = false;
  for (const step of planSync({ pod, view, probes: kubelet.probes })) {
    switch (step.do) {
      case 'start': {
        const start = new ContainerStart(kubelet, work, step.spec);
        if (!(yield* start.run(sandbox as Sandbox, step.lastExit))) hasFailed = true;
        break;
      }
      case 'stop':
        yield* stopContainer(kubelet, work, step);
        break;
      case 'stop Pod':
        if (!(yield* killPod(kubelet, work, undefined))) hasFailed = true;
        break;
      case 'create sandbox':
        sandbox = yield* createSandbox(kubelet, work, step.attempt);
        if (sandbox === undefined) hasFailed = true;
        break;
      case 'report lost sandbox':
        kubelet.recordEvent(pod, events.sandboxChanged());
        break;
      case 'purge init containers':
        purgeInitContainers(kubelet.runtime, pod);
        break;
      case 'apply limits':
        applyLimits(pod, view, kubelet);
        break;
      case 'read pull Secrets':
        if (pod.spec.imagePullSecrets?.length)
          work.pullSecrets = yield* readPullSecrets(kubelet, pod, pod.spec.imagePullSecrets);
        break;
      case 'end if failed':
        if (hasFailed) return false;
    }
  }
  return !hasFailed;
}

/** Resizes the running containers in place. */
function applyLimits(pod: Pod, view: PodView, { machine }: SyncContext): void {
  for (const spec of allContainersOf(pod.spec)) {
    const run = view.find(spec.name);
    if (run?.state === 'running')
      run.resize({ ...containerSettings(spec, pod.spec), ...podSettings(pod, machine) });
  }
}

function* createSandbox(
  kubelet: SyncContext,
  work: PodSyncState,
  attempt: number,
): Coroutine<Sandbox | undefined> {
  const { pod } = work;
  const { metadata, spec } = pod;
  const hostPorts = (spec?.containers ?? [])
    .flatMap(({ ports = [] }) => ports)
    .filter(({ hostPort }) => hostPort !== undefined && hostPort !== 0)
    .map(({ hostPort = 0, containerPort, protocol = 'TCP' }) => ({
      hostPort,
      containerPort,
      protocol,
    }));
  const runtimeClass = yield* kubelet.reader.runtimeClassOf(pod);
  const { resolvConf, clusterDns } = kubelet.config;
  const isMissing = resolvConf !== '' && kubelet.machine.files.read(resolvConf) === undefined;
  const problem = isMissing
    ? `open ${resolvConf}: no such file or directory`
    : hostnameProblem(pod, kubelet.config);
  if (problem !== undefined || typeof runtimeClass === 'string') {
    kubelet.recordEvent(pod, events.sandboxFailed(problem ?? (runtimeClass as string)));
    return undefined;
  }
  if (clusterDns.length === 0 && wantsClusterDns(pod))
    kubelet.recordEvent(pod, events.missingClusterDns(pod));
  const config = {
    namespace: metadata.namespace ?? 'default',
    name: metadata.name,
    uid: metadata.uid,
    attempt,
    workload: workloadNameOf(pod),
    hostname: kernelHostnameOf(pod, kubelet.config),
    sysctls: Object.fromEntries(
      (spec?.securityContext?.sysctls ?? []).map(({ name, value }) => [
        name.replaceAll('/', '.'),
        value,
      ]),
    ),
    isHostNetwork: spec?.hostNetwork ?? false,
    ...(spec?.hostUsers === false ? { firstHostId: allocateHostIds(pod, kubelet.runtime) } : {}),
    qosClass: qosOf(pod),
    memoryLimitBytes: podMemoryLimit(pod, kubelet.machine),
    labels: metadata.labels ?? {},
    hostPorts: spec?.hostNetwork ? [] : hostPorts,
    ...(runtimeClass === undefined ? {} : { runtimeHandler: runtimeClass.handler }),
  };
  const outcome = yield* waitFor<RuntimeResult<Sandbox>>((done) =>
    kubelet.runtime.runPodSandbox(config, done),
  );
  if (!outcome.ok) {
    kubelet.sandboxFailed(pod, rpcText(outcome.error));
    return undefined;
  }
  const sandbox = outcome.value;
  const ip = sandbox.net?.ip ?? '';
  writePodFiles(pod, ip, kubelet.config, kubelet.machine.files, kubelet.disk, (applied) =>
    kubelet.recordEvent(pod, events.tooManyNameservers(applied)),
  );
  collectGarbage(kubelet.runtime, pod);
  return sandbox;
}

/** Returns the image pull Secrets, and records an Event for missing ones. The pulls may still succeed. */
function* readPullSecrets(
  kubelet: SyncContext,
  pod: Pod,
  secrets: readonly { readonly name?: string }[],
): Coroutine<readonly Secret[]> {
  const { secret } = kubelet.environmentInputs(pod, '');
  const present: Secret[] = [];
  const missing: string[] = [];
  for (const { name = '' } of secrets) {
    if (name === '') continue;
    const found = yield* secret(pod.metadata.namespace ?? 'default', name);
    if (typeof found === 'string') missing.push(name);
    else present.push(found);
  }
  if (missing.length > 0) kubelet.recordEvent(pod, events.pullSecretsMissing(missing.join(', ')));
  return present;
}

/** Returns the volumes that are set up before any container starts. An image volume is pulled with its container. */
export const volumesToMount = ({ spec }: Pod): readonly Volume[] =>
  usedVolumesOf(spec).filter(({ image }) => image === undefined);

/** Mounts the Pod's volumes. Records an Event for each failure and then returns false. */
export function* mountVolumes(kubelet: SyncContext, work: PodSyncState): Coroutine<boolean> {
  const { pod } = work;
  const volumes = volumesToMount(pod);
  const inputs = kubelet.environmentInputs(pod, pod.status?.podIP ?? '');
  const mounted = new Map<string, MountedVolume>();
  for (const volume of volumes) {
    try {
      mounted.set(volume.name, yield* kubelet.disk.mount(pod, volume, inputs));
    } catch (error) {
      if (!(error instanceof MountError)) throw error;
      if (error instanceof NotAttachedError) continue;
      kubelet.recordEvent(pod, events.mountFailed(error.message));
      kubelet.reader.refreshFor(pod);
    }
  }
  if (mounted.size < volumes.length) return false;
  work.volumes = mounted;
  return true;
}
