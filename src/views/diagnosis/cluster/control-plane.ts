/** Finds why a static Pod of the control plane does not run as its manifest says. */
import type { Pod } from '../../../api/types.gen.ts';
import { normalizePath } from '../../../host/index.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';
import type { Diagnosis, RuleFinding } from '../diagnosis.ts';
import { type Examination, linkTo } from '../examination.ts';
import { listOf } from '../findings.ts';
import { isWithin } from '../objects.ts';
import { errorLine } from '../error-line.ts';
import { hasAdminBinding } from './bindings.ts';
import { type ExaminedMachine, examineMachines, nodeUnits, onMachine } from './machines.ts';
import type { StaticManifests, StaticPod } from './manifest-reader.ts';

/** Each component, with the one that it connects to. */
const dependencies = new Map([
  ['etcd', undefined],
  ['kube-apiserver', 'etcd'],
  ['kube-controller-manager', 'kube-apiserver'],
  ['kube-scheduler', 'kube-apiserver'],
]);
/** A static Pod has had time to pull its image after this many simulated ms. */
const startMs = 60_000;

/** A component on one machine. */
interface Instance {
  readonly component: string;
  readonly machine: string;
}

export interface ComponentProblem extends Instance {
  /** Its chain is the mirror Pod, which may not exist. */
  readonly diagnosis: Diagnosis;
}

export async function examineComponents(
  examination: Examination,
): Promise<readonly ComponentProblem[]> {
  const problems: ComponentProblem[] = [];
  for (const [machine, examined] of await examination.once(examineMachines)) {
    const { node, health, facts } = examined;
    const isControlPlane =
      facts.components.has('kube-apiserver') ||
      node?.metadata.labels?.['node-role.kubernetes.io/control-plane'] !== undefined;
    if (!isControlPlane || nodeUnits.some((unit) => health.downUnits.has(unit))) continue;
    for (const component of dependencies.keys()) {
      const finding = examineInstance({ component, machine }, examined, examination);
      if (finding === undefined) continue;
      const link = {
        kind: 'Pod',
        name: `${component}-${node?.metadata.name ?? machine}`,
        namespace: 'kube-system',
      };
      const mirror = examination.cluster.find(link.kind, link.name, link.namespace);
      problems.push({
        component,
        machine,
        diagnosis: { ...finding, chain: [mirror ? linkTo(mirror) : link] },
      });
    }
  }
  return problems;
}

export const checkComponents = async (examination: Examination): Promise<Diagnosis[]> =>
  (await examination.once(examineComponents)).map(({ diagnosis }) => diagnosis);

const podsOf = ({ pods }: StaticManifests, component: string): StaticPod[] =>
  pods.filter(({ pod }) => pod.metadata.name.startsWith(`${component}-`));

function examineInstance(
  instance: Instance,
  { facts, health: { manifests } }: ExaminedMachine,
  { world, cluster }: Examination,
): RuleFinding | undefined {
  if (manifests === undefined) return undefined;
  const { component, machine } = instance;
  const pods = podsOf(manifests, component);
  if (pods.length === 0)
    return missingManifest(
      instance,
      manifests,
      facts.components.get(component)?.isRunning === true,
    );
  const used = pods.find(({ createdAt }) => createdAt !== undefined);
  if (used === undefined) return undefined;
  const finding =
    duplicate(instance, used, manifests) ??
    crash(instance, used, manifests) ??
    unmountedData(instance, used) ??
    emptyData(instance, used, manifests, cluster);
  const isStuck =
    used.attemptedAt === undefined && world.epoch + world.now - (used.createdAt ?? 0) > startMs;
  if (finding !== undefined || !isStuck) return finding;
  return {
    cause: { is: 'unknown', message: '' },
    command: onMachine(machine, 'journalctl -u kubelet -n 20'),
  };
}

function missingManifest(
  instance: Instance,
  manifests: StaticManifests,
  isRunning: boolean,
): RuleFinding | undefined {
  const { directory, problems } = manifests;
  const { component, machine } = instance;
  const [file, error = ''] = [...problems].find(([path]) => path.includes(`/${component}.`)) ?? [];
  if (file !== undefined)
    return {
      cause: { is: 'componentManifestInvalid', ...instance, file, error: errorLine([error]) },
      command: onMachine(machine, 'journalctl -u kubelet | grep manifest'),
    };
  if (isRunning || (component === 'etcd' && hasExternalEtcd(manifests))) return undefined;
  const elsewhere = manifests.otherFiles.find((path) => path.includes(`/${component}.`)) ?? '';
  return {
    cause: { is: 'componentManifestMissing', ...instance, directory, elsewhere },
    command: onMachine(machine, directory ? `ls ${directory}` : 'cat /var/lib/kubelet/config.yaml'),
  };
}

const hasExternalEtcd = (manifests: StaticManifests): boolean =>
  podsOf(manifests, 'kube-apiserver').some(
    ({ pod }) => flagOf(pod, 'etcd-servers')?.includes('127.0.0.1') === false,
  );

/** Reports a copy that the kubelet runs in place of kubeadm's manifest. */
function duplicate(
  instance: Instance,
  used: StaticPod,
  { pods, directory }: StaticManifests,
): RuleFinding | undefined {
  const { name, uid } = used.pod.metadata;
  const ignored = `${instance.component}.yaml`;
  const original = pods.find(({ file }) => file.endsWith(`/${ignored}`))?.pod.metadata;
  if (original?.name !== name || original.uid === uid) return undefined;
  return {
    cause: {
      is: 'componentManifestDuplicated',
      ...instance,
      used: used.file.replace(/^.*\//, ''),
      ignored,
    },
    command: onMachine(instance.machine, `ls ${directory}`),
  };
}

/** Reports a crash, unless it may only follow from an outage of another component. */
function crash(
  instance: Instance,
  { file, error: line, attemptedAt = 0, pod }: StaticPod,
  manifests: StaticManifests,
): RuleFinding | undefined {
  if (!line || /leader ?election lost|address already in use/i.test(line)) return undefined;
  const needed = dependencies.get(instance.component);
  const wasServed =
    needed === undefined ||
    podsOf(manifests, needed).some((one) => one.isRunning && (one.attemptedAt ?? 0) <= attemptedAt);
  if (!wasServed && /deadline|refused|timed? ?out/.test(line)) return undefined;
  const { namespace, name, uid } = pod.metadata;
  return {
    cause: { is: 'componentCrashes', ...instance, file, line },
    command: onMachine(
      instance.machine,
      `tail '/var/log/pods/${namespace}_${name}_${uid.slice(0, 4)}*/*/*.log'`,
    ),
  };
}

function flagOf({ spec }: Pod, name: string): string | undefined {
  const { command, args } = spec.containers?.[0] ?? {};
  const prefix = `--${name}=`;
  return [command, args]
    .flat()
    .map(String)
    .findLast((word) => word.startsWith(prefix))
    ?.slice(prefix.length);
}

function unmountedData(
  instance: Instance,
  { pod, file, isRunning }: StaticPod,
): RuleFinding | undefined {
  const directory = flagOf(pod, 'data-dir');
  if (instance.component !== 'etcd' || !isRunning || directory === undefined) return undefined;
  const mounts = pod.spec.containers[0]?.volumeMounts ?? [];
  if (mounts.some(({ mountPath }) => isWithin(normalizePath(directory), mountPath)))
    return undefined;
  return {
    cause: { is: 'etcdDataNotMounted', ...instance, directory },
    command: onMachine(instance.machine, `grep -e data-dir -e mountPath ${file}`),
  };
}

/** Reports an etcd without kubeadm's objects, while another directory has data. */
function emptyData(
  instance: Instance,
  { pod, file, isRunning }: StaticPod,
  { etcdDirectories }: StaticManifests,
  cluster: ClusterState,
): RuleFinding | undefined {
  if (instance.component !== 'etcd' || !isRunning) return undefined;
  if (hasAdminBinding(cluster) || cluster.of('Deployment').size > 0) return undefined;
  const inside = normalizePath(flagOf(pod, 'data-dir') ?? '/');
  const mount = pod.spec.containers[0]?.volumeMounts?.find(({ mountPath }) =>
    isWithin(inside, mountPath),
  );
  const path = pod.spec.volumes?.find(({ name }) => name === mount?.name)?.hostPath?.path;
  if (mount === undefined || path === undefined) return undefined;
  const directory = normalizePath(`${path}/${inside.slice(mount.mountPath.length)}`);
  const found = listOf(etcdDirectories.filter((other) => other !== directory));
  if (!found) return undefined;
  return {
    cause: { is: 'etcdStartedEmpty', ...instance, directory, found },
    command: onMachine(instance.machine, `grep path: ${file}`),
  };
}
