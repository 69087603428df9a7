/** Finds the charts of a component, a controller or an object. */
import { type ApiObject, keyOf } from '../../../api/object.ts';
import type { Pod, Service } from '../../../api/types.gen.ts';
import { chartsByComponent } from '../../../lesson/chart-subjects.ts';
import { controllerByKind } from '../../../lib/holds.ts';
import type { Observer } from '../../observer/observer.ts';
import { normalizeImage } from '../../observer/runtime.ts';
import type { DiagramSubject } from '../builder.ts';
import type { ChartOwner, ChartScope } from '../statechart-data.ts';

/** Returns undefined if the subject has no chart. */
export function chartOwnerOf(
  { kind, name, object }: DiagramSubject,
  observer: Observer,
): ChartOwner | undefined {
  const { clusterName: cluster } = observer;
  const owner = (title: string, scopes: readonly ChartScope[]) =>
    scopes.length === 0 ? undefined : { name: title, scopes, ...(cluster && { cluster }) };
  if (object !== undefined) return owner(`${kind} ${name}`, objectScopes(object, observer));
  if (kind === 'machine') return owner(name, machineScopes(name, observer));
  if (kind === 'controller') return owner(name, [queueScope(name)]);
  // A lesson's step means a component on all machines. A selection has the machine as its name.
  if (kind === 'component') return owner(name, componentScopes(name, undefined));
  return owner(`${kind} (${name})`, componentScopes(kind, siteOf(name, observer)));
}

function siteOf(machine: string, { definition }: Observer): number | undefined {
  const site = definition.machines.findIndex(({ name }) => name === machine);
  return site < 0 ? undefined : site;
}

const queueScope = (controller: string, keys?: readonly string[]): ChartScope => ({
  chart: 'work-queue-key',
  subjects: [`controller ${controller}`],
  keys,
});

function componentScopes(component: string, site: number | undefined): ChartScope[] {
  // Several components run these two charts.
  const subjects: Readonly<Record<string, readonly string[]>> = {
    'leader-election': [component],
    reflector: [`${component} *`],
  };
  return (chartsByComponent[component] ?? []).map((chart) => ({
    chart,
    site,
    subjects: subjects[chart],
  }));
}

function machineScopes(machine: string, observer: Observer): ChartScope[] {
  const site = siteOf(machine, observer);
  const node = observer.nodeOn(machine)?.metadata.name;
  if (node === undefined) return [{ chart: 'tcp', site }];
  return [
    { chart: 'node-lease', site },
    { chart: 'pod-worker', site },
    queueScope('node-lifecycle-controller', [node]),
    { chart: 'flannel-peer', keys: [node] },
    { chart: 'service-connection', site },
    { chart: 'tcp', site },
  ];
}

function objectScopes(object: ApiObject, observer: Observer): ChartScope[] {
  if (object.kind === 'Pod') return podScopes(object as Pod, observer);
  if (object.kind === 'Node') {
    const machines = [...observer.machines.keys()];
    const machine = machines.find(
      (each) => observer.nodeOn(each)?.metadata.uid === object.metadata.uid,
    );
    return machine === undefined ? [] : machineScopes(machine, observer);
  }
  const controller = controllerByKind[object.kind];
  const queue = controller === undefined ? [] : [queueScope(controller, [keyOf(object)])];
  return object.kind === 'Service' ? [...connectionScopes(object as Service), ...queue] : queue;
}

/** Returns the scope of the connections to any of a Service's addresses, unless it has none. */
function connectionScopes({ spec, status }: Service): ChartScope[] {
  const { clusterIP = '', externalIPs = [], ports = [] } = spec ?? {};
  if (clusterIP === '' || clusterIP === 'None') return [];
  const balanced = (status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) => ip ?? []);
  const keys = ports.flatMap(({ port, nodePort }) => [
    ...[clusterIP, ...externalIPs, ...balanced].map((ip) => `* → ${ip}:${port}`),
    ...(nodePort === undefined ? [] : [`*:${nodePort}`]),
  ]);
  return [{ chart: 'service-connection', keys }];
}

function podScopes(pod: Pod, observer: Observer): ChartScope[] {
  const key = keyOf(pod);
  const site = siteOf(observer.machineOf(pod), observer);
  const containers = [...(pod.spec.initContainers ?? []), ...pod.spec.containers];
  const images = containers.flatMap(({ image = '' }) => [image, normalizeImage(image)]);
  const onNode = (chart: string, ...subjects: string[]) => ({ chart, site, subjects });
  const isStatic = pod.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined;
  const hasProbes = containers.some(
    (each) => each.startupProbe ?? each.readinessProbe ?? each.livenessProbe,
  );
  return [
    ...programScopes(pod, site, observer),
    ...(isStatic ? [] : [{ chart: 'scheduler-pod', keys: [key] }]),
    onNode('pod-worker', `pod ${key}`),
    onNode('sandbox', `sandbox ${key}`),
    onNode('pull', ...images.flatMap((image) => [`pull ${image}`, `pull */${image}`])),
    onNode('container', `container ${key}/*`),
    ...(hasProbes ? [onNode('probe', `* ${key}/*`)] : []),
  ];
}

/** Returns the charts of the component that a system Pod runs. */
function programScopes({ metadata, spec }: Pod, site: number | undefined, observer: Observer) {
  if (site === undefined || metadata.namespace?.startsWith('kube-') !== true) return [];
  const name = spec.containers[0]?.name ?? '';
  if (name !== 'coredns') return componentScopes(name === 'kube-flannel' ? 'flanneld' : name, site);
  const sandbox = observer.runtime.get(metadata.uid)?.sandbox ?? '';
  return componentScopes(name, site).map((scope) =>
    scope.chart === name ? { ...scope, subjects: [`coredns ${sandbox}`] } : scope,
  );
}
