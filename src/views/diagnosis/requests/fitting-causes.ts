/** The diagnoses that can explain what a request's record shows. A cluster may have other faults too. */
import type { Cause, Diagnosis } from '../diagnosis.ts';

export type CauseNames = readonly Cause['is'][];

export const causesBehind: { readonly [Is in Cause['is']]?: CauseNames } = {
  nameUnresolved: [
    'hostUnknown',
    'hostOnlyInCluster',
    'hostInOtherNamespace',
    'hostIsNoService',
    'dnsServiceMissing',
    'dnsPolicySkipsCluster',
    'policyBlocksDns',
    'hostNotInHostsFile',
  ],
  podPortClosed: [
    'targetPortClosed',
    'selectorMatchesStrayPod',
    'endpointBeingReplaced',
    'forwardedPortClosed',
  ],
  machinePortClosed: [
    'machinePortClosed',
    'machinePortOnLoopback',
    'localPortClosed',
    'nodePortOnLocalhost',
    'loadBalancerOnLocalhost',
    'localPortUnpublished',
    'localPortTaken',
    'loadBalancerClassUnserved',
    'notTheNodePort',
    'serviceNotExposed',
  ],
  policyBlocksRequest: ['policyBlocksRequest', 'policyBlocksDns'],
  serviceRuleMissing: ['kubeProxyNotRunning'],
  addressUnused: ['addressNotAdvertised', 'dnsServiceMissing'],
  routeMissing: ['machinePoweredOff', 'machineCableCut'],
};

export function isBehind(recorded: Diagnosis, { cause, chain }: Diagnosis): boolean {
  const root = chain.at(-1);
  const isOtherPolicy =
    root?.kind === 'NetworkPolicy' && recorded.chain.every(({ uid }) => uid !== root.uid);
  return !isOtherPolicy && causesBehind[recorded.cause.is]?.includes(cause.is) === true;
}
