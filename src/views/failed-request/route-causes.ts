/** Finds why a request was sent to no application Pod. A diagnosis counts only if it fits what happened. */
import type { Ingress } from '../../api/types.gen.ts';
import type { VisitorStream, VisitorTarget } from '../../lib/traffic/visitors.ts';
import { parseUrl } from '../../shell/commands/net/url.ts';
import { diagnoseAddress } from '../diagnosis/diagnose-address.ts';
import type { Cause, Diagnosis } from '../diagnosis/diagnosis.ts';
import type { Examination } from '../diagnosis/examination.ts';
import { firstOf } from '../diagnosis/network/address/request.ts';
import { checkIngressClass } from '../diagnosis/network/ingress.ts';
import { checkBackends, dnsService } from '../diagnosis/network/service.ts';
import { podsWithLabel } from '../diagnosis/objects.ts';
import { hasReadyEndpoints, ipOf } from '../diagrams/request-path/services.ts';
import type { RequestFinding } from './explanation.ts';
import type { FailedCall } from './failed-call.ts';
import { checkNode } from './pod-causes.ts';

type CauseNames = readonly Cause['is'][];

const nameCauses: CauseNames = [
  'hostUnknown',
  'hostOnlyInCluster',
  'hostInOtherNamespace',
  'hostIsNoService',
  'dnsServiceMissing',
  'dnsPolicySkipsCluster',
  'policyBlocksDns',
  'hostNotInHostsFile',
];
const addressCauses: CauseNames = [
  'servicePortUnknown',
  'addressUnused',
  'addressOnlyInCluster',
  'noLocalEndpoint',
  'machinePortClosed',
  'notTheNodePort',
  'localPortClosed',
  'kubeProxyNotRunning',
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
    return { diagnosis: await diagnoseCall(failed, addressCauses) };
  const { name } = service.metadata;
  if (isEmpty)
    return {
      cause: { is: 'noEndpoints', service: name },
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
  const asksCluster = caller === undefined && service !== undefined;
  const diagnosis = asksCluster ? undefined : await diagnoseCall(failed, nameCauses);
  const dns = !diagnosis && (asksCluster || caller) && examination.once(dnsService);
  if (!dns) return { cause, diagnosis };
  if (!hasReadyEndpoints(examination.cluster, dns))
    return { cause, ...firstOf(dns, await checkBackends(dns, examination)) };
  const lostAt = call.drop?.machine;
  return { cause: lostAt && checkNode(lostAt, examination) ? { ...cause, lostAt } : cause };
}
