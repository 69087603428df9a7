/**
 * `minikube tunnel`: routes the Service network from the laptop to the node, and gives each Service
 * of type LoadBalancer its cluster IP as external IP. Follows pkg/minikube/tunnel.
 */
import type { Service } from '../../api/types.gen.ts';
import { Inbox, select } from '../../host/index.ts';
import { stackOf } from '../../host/net/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { MinikubeCall } from './call.ts';
import { type Cluster, healthyCluster } from './cluster.ts';
import { nodeIp, profileName, serviceCidr } from './constants.ts';
import { earlierRuns, power } from './driver.ts';

const intervalMs = 5_000;

export function* tunnel(call: MinikubeCall): Coroutine<number> {
  const { process } = call;
  const cluster = yield* healthyCluster(call);
  if (earlierRuns(call, 'tunnel').length > 0)
    throw call.exit(
      'TUNNEL_ALREADY_RUNNING',
      'Another tunnel process is already running, terminate the existing instance to start a new one',
    );
  const { host } = stackOf(process);
  host.addRoute({ destination: serviceCidr, via: nodeIp, device: 'eth0' });
  process.onExit(() => host.removeRoute(serviceCidr));
  const signals = new Inbox<string>();
  process.trap = (signal) => {
    signals.push(signal);
    return true;
  };
  let reported = '';
  do {
    const isOn = yield* power(call, 'status');
    const names = isOn ? yield* setAddresses(cluster, true) : [];
    const report = statusText(process.pid, isOn, names);
    if (report !== reported) process.print(report);
    reported = report;
    if (!isOn) return 0;
  } while ((yield* select([signals], intervalMs)) === undefined);
  yield* setAddresses(cluster, false);
  return 0;
}

/** Sets or removes the external IPs. Returns the Services' names, or undefined if it cannot list them. */
function* setAddresses(cluster: Cluster, isOpen: boolean): Coroutine<string[] | undefined> {
  const all = yield* cluster.list<Service>('/api/v1/services');
  const services = all?.filter(({ spec }) => spec?.type === 'LoadBalancer');
  for (const { metadata, spec, status } of services ?? []) {
    const ip = isOpen ? spec?.clusterIP : undefined;
    if (status?.loadBalancer?.ingress?.[0]?.ip === ip) continue;
    yield* cluster.send({
      method: 'PATCH',
      path: `/api/v1/namespaces/${metadata.namespace}/services/${metadata.name}/status`,
      headers: { 'content-type': 'application/merge-patch+json' },
      body: { status: { loadBalancer: { ingress: ip === undefined ? null : [{ ip }] } } },
    });
  }
  return services?.map(({ metadata }) => metadata.name);
}

const statusText = (pid: number, isOn: boolean, names: readonly string[] | undefined): string =>
  `Status:\t
\tmachine: ${profileName}
\tpid: ${pid}
\troute: ${serviceCidr} -> ${nodeIp}
\tminikube: ${isOn ? 'Running' : 'Stopped'}
\tservices: [${(names ?? []).join(', ')}]
    errors: 
\t\tminikube: no errors
\t\trouter: no errors
\t\tloadbalancer emulator: ${names === undefined ? 'the API server does not answer' : 'no errors'}
`;
