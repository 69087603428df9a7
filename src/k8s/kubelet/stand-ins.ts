/** How the kubelet runs a stand-in, which knows its ports and its role only from the Pod's spec. */
import { allContainersOf, isSidecar, restartPolicyOf } from '../../api/kinds/pod/queries.ts';
import type { Container as ContainerSpec, Pod, Service } from '../../api/types.gen.ts';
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
  standInPath,
} from '../../host/runtime/stand-ins.ts';
import { configOf } from '../../host/runtime/image-history.ts';
import { hasRealUser } from '../../host/runtime/stand-in-labels.ts';
import type { NodeContext } from './context.ts';
import { portOf } from './handlers.ts';
import { hasCorrection } from '../../lib/corrections.ts';
import { standInScopeOf } from '../../host/runtime/stand-in/scope.ts';
import { describeFailure } from '../../host/runtime/stand-in/caller.ts';
import { knownServicesOf, serviceKey } from '../../host/runtime/stand-in/services.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { Informer } from '../client/informer.ts';
import type { VariableOrigins } from './environment.ts';
import { waitFor } from './task.ts';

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
function completes(
  { metadata, spec: podSpec }: Pod,
  spec: ContainerSpec,
  exposesPorts: boolean,
): boolean {
  const isIn = (list: readonly ContainerSpec[] = []) => list.some(({ name }) => name === spec.name);
  if (isIn(podSpec.initContainers)) return !isSidecar(spec);
  if (!isIn(podSpec.containers) || restartPolicyOf(spec, podSpec) === 'Always') return false;
  const isInJob = metadata.ownerReferences?.some(({ kind }) => kind === 'Job') === true;
  return isInJob || (!exposesPorts && (spec.ports ?? []).length + probedPorts(spec).length === 0);
}

/** Returns the mounts of ConfigMaps and Secrets, and of directories that an init container may fill. */
function configurationMounts({ spec }: Pod, { volumeMounts = [] }: ContainerSpec): string[] {
  return volumeMounts.flatMap(({ name, mountPath }) => {
    const { configMap, secret, projected, emptyDir } =
      spec.volumes?.find((volume) => volume.name === name) ?? {};
    const isToken = projected?.sources?.some((source) => source.serviceAccountToken) === true;
    return (configMap ?? secret ?? projected ?? emptyDir) && !isToken ? mountPath : [];
  });
}

/** Passes the Services that the kubelet watches on to the node's stand-ins. */
export function shareServices({ machine }: NodeContext, informer: Informer<Service>): void {
  const known = knownServicesOf(machine);
  const set = ({ metadata: { namespace = '', name }, spec }: Service): void => {
    const { type, clusterIP, ports = [], selector = {} } = spec;
    const portsOf = (wanted: string): number[] =>
      ports.flatMap(({ port, protocol = 'TCP' }) => (protocol === wanted ? port : []));
    known.set({
      namespace,
      name,
      clusterIp: clusterIP === 'None' ? undefined : clusterIP,
      tcpPorts: portsOf('TCP'),
      udpPorts: portsOf('UDP'),
      selector: type === 'ExternalName' ? {} : selector,
      isExposed: type === 'NodePort' || type === 'LoadBalancer',
    });
  };
  known.byKey.clear();
  informer.on({
    added: set,
    updated: set,
    deleted: ({ metadata: { namespace = '', name } }) =>
      known.byKey.delete(serviceKey(namespace, name)),
  });
}

/** Returns the settings that a stand-in's container needs in addition to the usual ones. */
export function standInConfig(
  { machine, runtime }: NodeContext,
  pod: Pod,
  spec: ContainerSpec,
  { secretNames, importedFrom }: VariableOrigins,
): Partial<ContainerConfig> {
  const { containers, initContainers = [], hostNetwork = false, securityContext } = pod.spec;
  const others = [...containers, ...initContainers.filter(isSidecar)].filter(
    ({ name }) => name !== spec.name,
  );
  // A real program fails if its port is taken, but another stand-in does not.
  const real = others.filter(
    ({ image = '' }) => standInOptionsOf(machine, normalizeReference(image) ?? '') === undefined,
  );
  const image = runtime.findImage(spec.image ?? '');
  // Only an image that a user has built has these settings.
  const { exposedPorts, entrypoint, command } = configOf(image?.built && image);
  const exposed = (protocol: string) =>
    exposedPorts.flatMap((port) =>
      port.toUpperCase().endsWith(protocol) ? parseInt(port, 10) : [],
    );
  const ownPorts = (protocol: string) =>
    [...declaredPorts(spec, protocol), ...exposed(protocol)].filter(
      (port) => !real.some((other) => declaredPorts(other, protocol).includes(port)),
    );
  const theirs = [
    ...others.flatMap((other) => declaredPorts(other, 'TCP')),
    ...real.flatMap(probedPorts),
  ];
  const { runAsNonRoot, runAsUser } = { ...securityContext, ...spec.securityContext };
  return {
    ...(runAsNonRoot === true && runAsUser === undefined && !(image && hasRealUser(image))
      ? { user: nonRootUser }
      : {}),
    standIn: {
      // A downloaded controller's scripts and probes wait for work that its stand-in never does.
      runsCommands:
        hasCorrection(machine, 'standInCommands') && !isStandInController(machine, spec.image),
      hasEntrypoint: (spec.command?.[0] ?? entrypoint[0]) !== undefined,
      foreignPorts: hostNetwork ? 'all' : [...theirs, ...others.flatMap(probedPorts)],
      completes: completes(pod, spec, exposedPorts.length > 0),
      tcpPorts: [...ownPorts('TCP'), ...probedPorts(spec).filter((port) => !theirs.includes(port))],
      udpPorts: ownPorts('UDP'),
      mayGuessPorts: others.length === 0 && !hostNetwork,
      command: [
        ...(spec.command ?? entrypoint),
        ...(spec.args ?? (spec.command ? [] : command)),
      ].filter((word) => word !== standInPath),
      secretVariables: [...secretNames],
      pod: {
        uid: pod.metadata.uid,
        namespace: pod.metadata.namespace ?? 'default',
        labels: pod.metadata.labels ?? {},
        importedFrom: Object.fromEntries(importedFrom),
        hasReadinessProbe: spec.readinessProbe !== undefined,
        configurationMounts: configurationMounts(pod, spec),
      },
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
  if (isReadiness && run.readiness === 'never')
    return { isSuccess: false, output: 'the stand-in is not ready (readiness: never)' };
  const runsProbe = run.plan.runsCommands && run.isStarted && run.readiness !== 'always';
  if (!isExec || runsProbe) return undefined;
  return { isSuccess: run.isStarted, output: run.isStarted ? '' : 'the stand-in is starting' };
}

/** Makes the calls of a stand-in with `readiness: calls`. Returns why it is not ready, if one fails. */
export function* checkStandInCalls(
  { process }: Container,
  timeoutMs: number,
): Coroutine<string | undefined> {
  const run = process && standInScopeOf(process)?.run;
  const caller = run?.readiness === 'calls' && run.isStarted ? run.caller : undefined;
  if (caller === undefined) return undefined;
  return yield* waitFor<string | undefined>((done) =>
    caller.callAll((failure) => done(failure && describeFailure(failure)), timeoutMs),
  );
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
