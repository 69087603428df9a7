/** How the kubelet runs a stand-in, which knows its ports and its role only from the Pod's spec. */
import { allContainersOf, isSidecar, restartPolicyOf } from '../../api/kinds/pod/queries.ts';
import type { Container as ContainerSpec, Pod } from '../../api/types.gen.ts';
import {
  type Container,
  type ContainerConfig,
  normalizeReference,
} from '../../host/runtime/index.ts';
import { publishedOf } from '../../host/runtime/published.ts';
import {
  isInStandInDownload,
  isStandInController,
  isStandInKeyFor,
  standInOptionsOf,
} from '../../host/runtime/stand-ins.ts';
import type { NodeContext } from './context.ts';
import { portOf } from './handlers.ts';
import { hasCorrection } from '../../lib/corrections.ts';
import { standInScopeOf } from '../../host/runtime/stand-in/scope.ts';

/** The user of a stand-in that must not run as root, if the Pod names no user. */
const nonRootUser = '65532';

/** Whether the image on the node is a stand-in. */
export const isStandIn = ({ runtime }: NodeContext, { image = '' }: ContainerSpec): boolean =>
  runtime.findImage(image)?.standInFor !== undefined;

/** Whether a Pod's Secrets may be missing because a stand-in, in the Pod or in its chart, did not create them. */
export function mayLackSecrets({ machine }: NodeContext, { metadata, spec }: Pod): boolean {
  if (machine.downloads.isEmpty) return false;
  if (allContainersOf(spec).some(({ image }) => isStandInController(machine, image))) return true;
  const chart = metadata.labels?.['helm.sh/chart']?.replace(/-v?\d+\..*/, '');
  return chart !== undefined && isInStandInDownload(machine, `${chart}/values.yaml`);
}

const declaredPorts = ({ ports = [] }: ContainerSpec, wanted: string): readonly number[] =>
  ports.flatMap(({ containerPort, protocol = 'TCP' }) =>
    protocol === wanted ? containerPort : [],
  );

/** Returns the ports that a container's probes and hooks connect to. */
function probedPorts(spec: ContainerSpec): readonly number[] {
  const { startupProbe, livenessProbe, readinessProbe, lifecycle } = spec;
  const ports = [
    ...[startupProbe, livenessProbe, readinessProbe].map(
      (probe) => (probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc)?.port,
    ),
    ...[lifecycle?.postStart, lifecycle?.preStop].map((hook) => hook?.httpGet?.port),
  ];
  return ports.flatMap((port) => (port === undefined ? [] : (portOf(port, spec) ?? [])));
}

/** Whether a container is expected to exit: an init container, or the main one of a task. */
function completes({ metadata, spec: podSpec }: Pod, spec: ContainerSpec): boolean {
  const isIn = (list: readonly ContainerSpec[] = []) => list.some(({ name }) => name === spec.name);
  if (isIn(podSpec.initContainers)) return !isSidecar(spec);
  if (!isIn(podSpec.containers) || restartPolicyOf(spec, podSpec) === 'Always') return false;
  const isInJob = metadata.ownerReferences?.some(({ kind }) => kind === 'Job') === true;
  return isInJob || (spec.ports ?? []).length + probedPorts(spec).length === 0;
}

/** Returns the settings that a stand-in's container needs in addition to the usual ones. */
export function standInConfig(
  { machine, runtime }: NodeContext,
  pod: Pod,
  spec: ContainerSpec,
  secretVariables: ReadonlySet<string>,
): Partial<ContainerConfig> {
  const { containers, initContainers = [], hostNetwork = false, securityContext } = pod.spec;
  const others = [...containers, ...initContainers.filter(isSidecar)].filter(
    ({ name }) => name !== spec.name,
  );
  // A real program fails if its port is taken, but another stand-in does not.
  const real = others.filter(
    ({ image = '' }) => standInOptionsOf(machine, normalizeReference(image) ?? '') === undefined,
  );
  const ownPorts = (protocol: string) =>
    declaredPorts(spec, protocol).filter(
      (port) => !real.some((other) => declaredPorts(other, protocol).includes(port)),
    );
  const theirs = [
    ...others.flatMap((other) => declaredPorts(other, 'TCP')),
    ...real.flatMap(probedPorts),
  ];
  const { runAsNonRoot, runAsUser } = { ...securityContext, ...spec.securityContext };
  return {
    ...(runAsNonRoot === true && runAsUser === undefined ? { user: nonRootUser } : {}),
    standIn: {
      // A downloaded controller's scripts and probes wait for work that its stand-in never does.
      runsCommands:
        hasCorrection(machine, 'standInCommands') && !isStandInController(machine, spec.image),
      hasEntrypoint:
        (spec.command?.[0] ?? runtime.findImage(spec.image ?? '')?.entrypoint[0]) !== undefined,
      foreignPorts: hostNetwork ? 'all' : [...theirs, ...others.flatMap(probedPorts)],
      completes: completes(pod, spec),
      tcpPorts: [...ownPorts('TCP'), ...probedPorts(spec).filter((port) => !theirs.includes(port))],
      udpPorts: ownPorts('UDP'),
      mayGuessPorts: others.length === 0 && !hostNetwork,
      command: [...(spec.command ?? []), ...(spec.args ?? [])],
      secretVariables: [...secretVariables],
      facts: [
        ['Name', spec.name],
        ['Pod', pod.metadata.name],
        ['Namespace', pod.metadata.namespace ?? 'default'],
        ['Node', machine.name],
      ],
    },
  };
}

/**
 * Returns the result of a stand-in's probe, unless the probe should run as usual. One port may
 * serve both readiness and liveness.
 */
export function standInProbeResult(
  { process }: Container,
  isReadiness: boolean,
  isExec: boolean,
): { readonly isSuccess: boolean; readonly output: string } | undefined {
  const run = process && standInScopeOf(process)?.run;
  if (run?.main === undefined) return undefined;
  if (isReadiness && run.options.isNotReady)
    return { isSuccess: false, output: 'the stand-in is not ready (standin --not-ready)' };
  if (!isExec || (run.plan.runsCommands && run.isStarted)) return undefined;
  return { isSuccess: run.isStarted, output: run.isStarted ? '' : 'the stand-in is starting' };
}

/** Syncs the Pods that use an image when it gets a stand-in. Returns an unsubscribe function. */
export function syncOnStandIn(
  { machine }: NodeContext,
  workers: ReadonlyMap<string, { readonly pod: Pod; update(): void }>,
): () => void {
  const unsubscribe = publishedOf(machine)?.onChange((key) => {
    for (const worker of workers.values()) {
      const { containers, initContainers = [] } = worker.pod.spec;
      const uses = ({ image = '' }: ContainerSpec) => isStandInKeyFor(key, image);
      if (containers.some(uses) || initContainers.some(uses)) worker.update();
    }
  });
  return () => unsubscribe?.();
}
