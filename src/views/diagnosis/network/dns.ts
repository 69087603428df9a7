/** Checks that the cluster DNS has its Service. The rule for Services examines the rest. */
import type { Diagnosis } from '../diagnosis.ts';
import type { Examination } from '../examination.ts';
import { dnsService } from './service.ts';

/** kubeadm creates the Service within this many simulated ms of CoreDNS's Deployment. */
const installMs = 5_000;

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
