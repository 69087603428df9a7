/**
 * `minikube service`: the URLs of Services' node ports. Follows cmd/minikube/cmd/service.go.
 *
 * Simplified (minikube): For a Service without node ports, `minikube service` forwards a local port
 * to one of its Pods, as `kubectl port-forward` does.
 */
import type { Pod, Service } from '../../api/types.gen.ts';
import { select, sleep } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { Collector } from '../../shell/streams/streams.ts';
import { browserOf } from '../browser/browser.ts';
import { type MinikubeCall, MinikubeExitError } from './call.ts';
import { type Cluster, healthyCluster } from './cluster.ts';
import { profileName } from './constants.ts';
import { hasMachine, startChild } from './driver.ts';
import { renderFormat } from './lifecycle.ts';
import { formatTable } from './table.ts';

interface ServiceUrls {
  readonly service: Service;
  readonly portNames: readonly string[];
  readonly urls: readonly string[];
}

function urlOf(call: MinikubeCall, data: { IP: string; Port: number; Name: string }): string {
  const url = renderFormat(call, call.value('format') ?? 'http://{{.IP}}:{{.Port}}', data);
  return call.isSet('https') ? url.replace(/^http:/, 'https:') : url;
}

function* listUrls(
  call: MinikubeCall,
  cluster: Cluster,
  namespace: string,
): Coroutine<readonly ServiceUrls[]> {
  const path = `/api/v1${namespace && `/namespaces/${encodeURIComponent(namespace)}`}/services`;
  const services = yield* cluster.list<Service>(path);
  if (services === undefined) {
    call.warn('Failed to get service URL - check that minikube is running', 'failure');
    throw new MinikubeExitError(119);
  }
  const [IP = ''] = cluster.nodeIps;
  return services.map((service) => {
    const ports = (service.spec?.ports ?? []).filter(({ nodePort }) => nodePort);
    return {
      service,
      portNames: ports.map(({ name, port }) => (name ? `${name}/${port}` : String(port))),
      urls: ports.map(({ nodePort = 0, name = '' }) =>
        urlOf(call, { IP, Port: nodePort, Name: name }),
      ),
    };
  });
}

function printTable(call: MinikubeCall, entries: readonly ServiceUrls[]): void {
  const rows = entries.map(({ service: { metadata }, portNames, urls }) => [
    metadata.namespace ?? '',
    metadata.name,
    portNames.join('\n'),
    urls.join('\n'),
  ]);
  call.process.print(formatTable(['NAMESPACE', 'NAME', 'TARGET PORT', 'URL'], rows));
}

const noNodePort = ['No node port'];

export function* listServices(call: MinikubeCall): Coroutine<number> {
  const found = yield* listUrls(call, yield* healthyCluster(call), call.value('namespace') ?? '');
  const entries = found.map((one) =>
    one.urls.length > 0 ? one : { ...one, portNames: noNodePort },
  );
  if (call.value('output') === 'json') {
    const objects = entries.map(({ service: { metadata }, urls, portNames }) => ({
      Namespace: metadata.namespace,
      Name: metadata.name,
      URLs: urls,
      PortNames: portNames,
    }));
    call.process.print(JSON.stringify(objects));
  } else printTable(call, entries);
  return 0;
}

const keyOf = ({ service: { metadata } }: ServiceUrls): string =>
  `${metadata.namespace}/${metadata.name}`;

export function* openService(call: MinikubeCall): Coroutine<number> {
  const names = call.operands;
  if (names.length > 0 === call.isSet('all'))
    throw call.exit('MK_USAGE', 'You must specify service name(s) or --all');
  const cluster = yield* healthyCluster(call);
  const namespace = call.value('namespace') ?? 'default';
  const entries = (yield* listUrls(call, cluster, namespace)).filter(
    ({ service }) => names.length === 0 || names.includes(service.metadata.name),
  );
  if (entries.length === 0) throw call.exit('SVC_NOT_FOUND', notFoundMessage(names[0], namespace));
  const isUrlOnly = call.isSet('url');
  for (const entry of entries) {
    const { urls } = entry;
    if (!isUrlOnly) printTable(call, [urls.length > 0 ? entry : { ...entry, urls: noNodePort }]);
    if (urls.length === 0) call.say('sad', `service ${keyOf(entry)} has no node port`);
    else if (isUrlOnly) call.process.print(`${urls.join('\n')}\n`);
    if (urls.length > 0) yield* checkPods(call, cluster, entry.service);
  }
  const internal = entries.filter(({ urls }) => urls.length === 0);
  if (internal.length > 0)
    call.warn(
      `Services [${internal.map(keyOf).join(' ')}] have type "ClusterIP" not meant to be exposed, however for local development minikube allows you to access this !`,
    );
  if (isUrlOnly) return 0;
  for (const entry of entries) openInBrowser(call, entry);
  return internal.length > 0 ? yield* forwardPorts(call, internal) : 0;
}

const notFoundMessage = (name: string | undefined, namespace: string): string =>
  name === undefined
    ? `No services were found in the '${namespace}' namespace.\n` +
      "You may select another namespace by using 'minikube service --all -n <namespace>'"
    : `Service '${name}' was not found in '${namespace}' namespace.\n` +
      `You may select another namespace by using 'minikube service ${name} -n <namespace>'. ` +
      "Or list out all the services using 'minikube service list'";

/** Ends the command if none of a Service's Pods is running. */
function* checkPods(call: MinikubeCall, cluster: Cluster, { metadata, spec }: Service): Coroutine {
  const labelSelector = Object.entries(spec?.selector ?? {})
    .map(([key, value]) => `${key}=${value}`)
    .join(',');
  const path = `/api/v1/namespaces/${metadata.namespace}/pods`;
  const pods = (yield* cluster.list<Pod>(path, { labelSelector })) ?? [];
  if (pods.some(({ status }) => status?.phase === 'Running')) return;
  throw call.exit(
    'SVC_UNREACHABLE',
    `service not available: no running pod for service ${metadata.name} found`,
  );
}

function openInBrowser(call: MinikubeCall, entry: ServiceUrls): void {
  const [url] = entry.urls;
  if (url === undefined) return;
  call.say('celebrate', `Opening service ${keyOf(entry)} in default browser...`);
  browserOf(call.process.machine).visit({ url, isFromProgram: true });
}

/** Forwards a local port to each port of the Services, until Ctrl-C. */
function* forwardPorts(call: MinikubeCall, entries: readonly ServiceUrls[]): Coroutine<number> {
  const { process } = call;
  const forwards = entries
    .filter(({ service }) => service.spec?.selector !== undefined)
    .map(({ service }) => {
      const { name, namespace = '' } = service.metadata;
      call.say('running', `Starting tunnel for service ${name}.`);
      const ports = (service.spec?.ports ?? []).map(({ port }) => `:${port}`);
      const context = hasMachine(call) ? [`--context=${profileName}`] : [];
      const args = ['kubectl', ...context, '-n', namespace, 'port-forward', `service/${name}`];
      const output = new Collector();
      const child = startChild(call, [...args, ...ports], { stdout: output, stderr: output });
      return { service, output, child };
    });
  if (forwards.length === 0) throw call.notSimulated('a tunnel to a Service without a selector');
  yield* sleep(1_000);
  const tunnels = forwards.map(({ service, output, child }) => {
    if (child?.isRunning !== true)
      throw call.exit('SVC_TUNNEL_START', `error starting tunnel: ${output.text.trim()}`);
    const urls = [...output.text.matchAll(/from 127\.0\.0\.1:(\d+)/g)].map(([, port]) =>
      urlOf(call, { IP: '127.0.0.1', Port: Number(port), Name: service.metadata.name }),
    );
    return { service, portNames: [], urls };
  });
  printTable(call, tunnels);
  for (const tunnel of tunnels) openInBrowser(call, tunnel);
  call.warn(
    'Because you are using a Docker driver on linux, the terminal needs to be open to run it.',
  );
  process.trap = (signal) => signal === 'SIGINT' && (forwards[0]?.child?.kill(signal), true);
  yield* select(forwards.flatMap(({ child }) => child?.exit ?? []));
  for (const { service } of forwards)
    call.say('stopping', `Stopping tunnel for service ${service.metadata.name}.`);
  return 0;
}
