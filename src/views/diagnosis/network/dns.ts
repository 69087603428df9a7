/** Checks that the cluster DNS has its Service and replicas. The rule for Services examines the rest. */
import type { Deployment } from '../../../api/types.gen.ts';
import type { Diagnosis } from '../diagnosis.ts';
import type { Examination, Findings } from '../examination.ts';
import { selectedPods } from '../objects.ts';
import { selectedSources } from './selector.ts';
import { dnsService, dnsWithoutPods } from './service.ts';

/** kubeadm creates the Service within this many simulated ms of CoreDNS's Deployment. */
const installMs = 5_000;

/** Zero replicas may be on purpose for other Deployments, but not for the only DNS server. */
export function examineDnsDeployment(deployment: Deployment, examination: Examination): Findings {
  const service = deployment.spec.replicas === 0 ? examination.once(dnsService) : undefined;
  if (service === undefined || selectedPods(service, examination).length > 0) return [];
  const isServer = selectedSources(service, examination).some(({ owner }) => owner === deployment);
  return isServer ? [dnsWithoutPods(true)] : [];
}

export function checkDnsService(examination: Examination): Diagnosis[] {
  const deployment = examination.cluster.find('Deployment', 'coredns', 'kube-system');
  const isInstalled = examination.since(deployment?.metadata.creationTimestamp) > installMs;
  if (!isInstalled || examination.once(dnsService)) return [];
  return [
    {
      cause: { is: 'dnsServiceMissing' },
      command: 'kubectl get services -n kube-system',
      chain: [{ kind: 'Service', name: 'kube-dns', namespace: 'kube-system' }],
    },
  ];
}
