/** Finds what a running kubelet does not know: flags that never reach it, and restored Pods. */
import type { Pod } from '../../../api/types.gen.ts';
import { isMirror } from '../../../k8s/kubelet/static-pods.ts';
import type { Diagnosis } from '../diagnosis.ts';
import { type Examination, linkTo } from '../examination.ts';
import { activePods } from '../objects.ts';
import type { MachineHealth } from './health-reader.ts';
import { examineMachines, onMachine } from './machines.ts';

/** Healthy machines are queried only in a cluster of at most this many. */
const maxMachines = 10;
/** A kubelet has reconnected to the API server after this many simulated ms. */
const reconnectMs = 60_000;

export async function checkKubelets(examination: Examination): Promise<Diagnosis[]> {
  const { observer, world } = examination;
  const examined = await examination.once(examineMachines);
  const diagnoses: Diagnosis[] = [];
  for (const machine of (observer.machines.size > maxMachines
    ? examined
    : observer.machines
  ).keys()) {
    const node = observer.nodeOn(machine);
    if (node === undefined) continue;
    const { health } =
      examined.get(machine) ?? (await world.queryMachine(machine, { type: 'health' })) ?? {};
    if (health?.power !== 'on') continue;
    if (health.ignoredFlags)
      diagnoses.push({
        cause: { is: 'kubeletFlagsIgnored', ...health.ignoredFlags },
        command: onMachine(machine, `cat ${health.ignoredFlags.file}`),
        chain: [linkTo(node)],
      });
    const pod = examined.get(machine)?.problem
      ? undefined
      : await findMissedPod(machine, health, examination);
    if (pod)
      diagnoses.push({
        cause: { is: 'kubeletMissesPod', machine },
        command: onMachine(machine, 'crictl pods'),
        chain: [linkTo(pod)],
      });
  }
  return diagnoses;
}

/** Finds a Pod that is Running only in the data with which etcd has restarted. */
async function findMissedPod(
  machine: string,
  { kubeletStartedAt = Infinity, podUids }: MachineHealth,
  examination: Examination,
): Promise<Pod | undefined> {
  const { observer, world } = examination;
  const servers = [...(await examination.once(examineMachines)).values()]
    .flatMap(({ health }) => health.manifests?.pods ?? [])
    .filter(({ pod, isRunning }) => isRunning && /^(etcd|kube-apiserver)-/.test(pod.metadata.name))
    .map(({ attemptedAt = 0 }) => attemptedAt);
  if (
    servers.length < 2 ||
    servers.every((at) => at <= kubeletStartedAt) ||
    world.epoch + world.now - Math.max(...servers) < reconnectMs
  )
    return undefined;
  return examination
    .once(activePods)
    .find(
      (pod) =>
        !podUids.has(pod.metadata.uid) &&
        pod.status?.phase === 'Running' &&
        !isMirror(pod) &&
        observer.machineOf(pod) === machine,
    );
}
