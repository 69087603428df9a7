/** The rule for Services. */
import { gatewayLabel } from '../../../addons/gateway/provisioner.ts';
import { isPodReady } from '../../../api/kinds/pod/queries.ts';
import { formatLabels } from '../../../api/selectors.ts';
import type { Service, ServicePort } from '../../../api/types.gen.ts';
import { hasSelector } from '../../../k8s/controllers/endpoints/backends.ts';
import { hasReadyEndpoints } from '../../diagrams/request-path/services.ts';
import { isInfrastructureNamespace } from '../../reference-views.ts';
import type { RuleFinding } from '../diagnosis.ts';
import {
  describeCommand,
  type Examination,
  type Findings,
  linkTo,
  namespaceFlag,
} from '../examination.ts';
import { followFirst, listOf } from '../findings.ts';
import { checkKubeProxy } from './kube-proxy.ts';
import { checkLoadBalancer } from './load-balancer.ts';
import { findService, nameOf, selectedPods, workloadOf } from '../objects.ts';
import { checkTargetPort } from './ports.ts';
import { explainSelector, selectedSources } from './selector.ts';

export const dnsService = (examination: Examination): Service | undefined =>
  findService(examination, 'kube-dns', 'kube-system');

export const dnsWithoutPods = (isScaledToZero: boolean): RuleFinding => ({
  cause: { is: 'dnsWithoutPods', isScaledToZero },
  command: 'kubectl get deployments -n kube-system',
});

export async function examineService(
  service: Service,
  examination: Examination,
): Promise<Findings> {
  const backends = await checkBackends(service, examination);
  const balancer = await checkLoadBalancer(service, examination);
  if (backends.length > 0) return [...backends, ...balancer];
  return [
    ...(await checkKubeProxy(service, examination)),
    ...balancer,
    ...checkOwners(service, examination),
  ];
}

/** Examines the path from some of a Service's ports to its Pods. A proxy needs only this part. */
export async function checkBackends(
  service: Service,
  examination: Examination,
  ports: readonly ServicePort[] = service.spec.ports ?? [],
): Promise<Findings> {
  const { metadata, spec } = service;
  if (spec.type === 'ExternalName') return [];
  if (!hasSelector(spec.selector)) {
    if (metadata.name === 'kubernetes' || hasReadyEndpoints(examination.cluster, service))
      return [];
    return [
      {
        cause: { is: 'serviceWithoutSelector' },
        command: describeCommand(service),
        mayBeIntended: true,
      },
    ];
  }
  const pods = selectedPods(service, examination);
  if (pods.length === 0) return explainNoPods(service, examination);
  // Clients of a headless Service choose the port, and add-ons open only the ports that are in use.
  const skipsPorts =
    spec.clusterIP === 'None' ||
    isInfrastructureNamespace(metadata.namespace ?? '') ||
    metadata.labels?.[gatewayLabel] !== undefined;
  return [
    ...(skipsPorts
      ? []
      : ports.flatMap((port) => checkTargetPort(service, port, pods, examination))),
    ...(pods.some(isPodReady) ? [] : await followFirst(pods, examination)),
  ];
}

async function explainNoPods(service: Service, examination: Examination): Promise<Findings> {
  const owners = selectedSources(service, examination).map(({ owner }) => owner);
  if (owners.length === 0 && service === examination.once(dnsService))
    return [dnsWithoutPods(false)];
  return owners.length > 0
    ? followFirst(owners, examination)
    : [explainSelector(service, examination)];
}

/** Notes a Service that spreads its connections over several workloads. */
function checkOwners(service: Service, examination: Examination): Findings {
  const ready = selectedPods(service, examination).filter(isPodReady);
  const all = [...new Set(ready.map((pod) => workloadOf(pod, examination)))];
  if (
    all.length < 2 ||
    service.spec.clusterIP === 'None' ||
    all.every(({ kind }) => kind === 'Pod')
  )
    return [];
  const selector = formatLabels(service.spec.selector);
  const owners = listOf(all.map((owner) => `${owner.kind.toLowerCase()}/${nameOf(owner)}`));
  const command = `kubectl get pods -l ${selector} --show-labels${namespaceFlag(service.metadata.namespace)}`;
  return [
    { cause: { is: 'selectorMatchesSeveral', selector, owners }, command, mayBeIntended: true },
  ];
}

/** Reports an Ingress's or a route's reference to a port that its Service does not have. */
export function unknownBackendPort(service: Service, port: string | number): RuleFinding {
  const to = linkTo(service);
  const found = listOf(
    (service.spec.ports ?? []).map((one) => (typeof port === 'string' && one.name) || one.port),
  );
  return {
    cause: { is: 'backendPortUnknown', service: to.name, wanted: `${port}`, found },
    command: describeCommand(service),
    reference: { type: 'servicePort', to, wanted: `${to.name}:${port}`, found },
  };
}
