/** Finds why a request was sent to no application Pod. A diagnosis counts only if it fits what happened. */
import type { Ingress } from '../../api/types.gen.ts';
import type { VisitorStream, VisitorTarget } from '../../lib/traffic/visitors.ts';
import { parseUrl } from '../../lib/web/url.ts';
import { diagnoseAddress } from '../diagnosis/diagnose-address.ts';
import type { Diagnosis } from '../diagnosis/diagnosis.ts';
import type { Examination } from '../diagnosis/examination.ts';
import { firstOf } from '../diagnosis/network/address/request.ts';
import { checkIngressClass } from '../diagnosis/network/ingress.ts';
import { checkBackends, dnsService } from '../diagnosis/network/service.ts';
import { podsWithLabel } from '../diagnosis/objects.ts';
import { diagnoseDrop } from '../diagnosis/requests/drop.ts';
import { type CauseNames, causesBehind } from '../diagnosis/requests/fitting-causes.ts';
import { hasReadyEndpoints, ipOf } from '../diagrams/request-path/services.ts';
import type { RequestFinding } from './explanation.ts';
import type { FailedCall } from './failed-call.ts';
import { checkNode } from './pod-causes.ts';

const addressCauses: CauseNames = [
  'servicePortUnknown',
  'addressUnused',
  'addressOnlyInCluster',
  'noLocalEndpoint',
  'kubeProxyNotRunning',
  ...(causesBehind.machinePortClosed ?? []),
];
/** By the status that an Ingress controller answers with. */
const ruleCauses: Readonly<Record<number, CauseNames>> = {
  404: ['noRuleForHost', 'noRuleForPath', 'ingressClassNotServed'],
  503: ['routeTargetMissing', 'backendPortUnknown'],
};

async function diagnoseCall(
  { call, caller, request, examination }: FailedCall,
  names: CauseNames,
  url = '',
): Promise<Diagnosis | undefined> {
  const { name = '', namespace = '' } = caller?.metadata ?? {};
  const { diagnosis } = await diagnoseAddress(examination.world, `${call.address}${request.path}`, {
    machine: call.from,
    pod: caller && { name, namespace },
    cluster: examination.observer.clusterName,
    hostHeader: url ? parseUrl(url)?.host : undefined,
  });
  return diagnosis && names.includes(diagnosis.cause.is) ? diagnosis : undefined;
}

/** Explains a target without an address. */
export async function explainTarget(
  { kind, name, namespace }: VisitorTarget,
  examination: Examination,
): Promise<RequestFinding> {
  const target = examination.cluster.find(kind, name, namespace);
  if (target === undefined) return { cause: { is: 'targetMissing', kind, name } };
  const findings =
    kind === 'Ingress' ? await checkIngressClass(target as Ingress, examination) : [];
  return { cause: { is: 'noAddress', kind, name }, ...firstOf(target, findings) };
}

/** Returns the fault in an Ingress's rules that explains its controller's own response. */
export const diagnoseRules = (
  failed: FailedCall,
  stream: VisitorStream | undefined,
): Promise<Diagnosis | undefined> =>
  diagnoseCall(failed, ruleCauses[failed.call.status ?? 0] ?? [], stream?.url);

/** Explains outdated rules on the caller's node, if kube-proxy does not run there. */
export function checkRulesUpdated({
  call,
  service,
  isProxied,
  examination,
}: FailedCall): RequestFinding | undefined {
  const { observer, cluster } = examination;
  const node = call.from ?? '';
  const usesRules =
    service && service.spec.clusterIP !== 'None' && !isProxied && observer.nodeOn(node);
  // Without the DaemonSet, kube-proxy may be part of another program.
  if (!usesRules || !cluster.find('DaemonSet', 'kube-proxy', 'kube-system')) return undefined;
  const isRunning = podsWithLabel(examination, 'k8s-app=kube-proxy').some(
    (pod) =>
      observer.machineOf(pod) === node &&
      observer.runtime.get(pod.metadata.uid)?.containers.get('kube-proxy')?.state === 'running',
  );
  return isRunning
    ? undefined
    : { cause: { is: 'rulesOutdated', node, service: service.metadata.name } };
}

/** Reports a partition, or a firewall rule that is not of kube-proxy or of a NetworkPolicy. */
const checkObstacle = ({ call: { drop }, examination }: FailedCall): Diagnosis | undefined =>
  drop && /^(filter|blocked) /.test(drop.reason) && !/^(KUBE|KNP)-/.test(drop.chain ?? '')
    ? diagnoseDrop(drop, examination.observer)
    : undefined;

export async function explainBeforePod(failed: FailedCall): Promise<RequestFinding> {
  const { call, service, isProxied, examination } = failed;
  const isEmpty = service !== undefined && !hasReadyEndpoints(examination.cluster, service);
  // A headless Service without endpoints has no DNS record.
  if (call.problem === 'unresolved' && !(isEmpty && service.spec.clusterIP === 'None'))
    return explainName(failed);
  const wasRejected =
    call.problem === 'no-address' ||
    call.problem === 'unresolved' ||
    call.drop?.comment?.endsWith('has no endpoints');
  if (service === undefined || !wasRejected)
    return { diagnosis: checkObstacle(failed) ?? (await diagnoseCall(failed, addressCauses)) };
  const { name } = service.metadata;
  if (isEmpty)
    return {
      cause: { is: 'noReadyEndpoint' },
      ...firstOf(service, await checkBackends(service, examination)),
    };
  return (
    checkRulesUpdated(failed) ?? { cause: { is: 'endpointsNotApplied', service: name, isProxied } }
  );
}

async function explainName(failed: FailedCall): Promise<RequestFinding> {
  const { call, caller, service, examination } = failed;
  const cause = { is: 'nameUnresolved', host: ipOf(call.address) } as const;
  // A Service's visitors ask the cluster DNS, and not their node's resolver.
  const asksCluster = caller === undefined && service?.metadata.name === cause.host.split('.')[0];
  const diagnosis = asksCluster
    ? undefined
    : await diagnoseCall(failed, causesBehind.nameUnresolved ?? []);
  const dns = !diagnosis && (asksCluster || caller) && examination.once(dnsService);
  if (!dns) return { cause, diagnosis };
  if (!hasReadyEndpoints(examination.cluster, dns))
    return { cause, ...firstOf(dns, await checkBackends(dns, examination)) };
  return { cause, diagnosis: checkNode(call.drop?.machine, examination) ?? checkObstacle(failed) };
}
