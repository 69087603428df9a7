/**
 * Follows pkg/apis/networking/v1/defaults.go and validation/validation.go (NetworkPolicy).
 */
import { at, child, forbidden, invalid, required } from '../field.ts';
import { nameIsDnsSubdomain } from '../names.ts';
import type {
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
  NetworkPolicySpec,
} from '../types.gen.ts';
import { checkAmong, checkPort, cidrMessage, type Errors, isCidr, isIpv4 } from './checks.ts';
import { checkLabelSelector } from './label-selector.ts';
import { validateMetadata } from './metadata.ts';
import { fillAbsent, mapField, mapItems } from './path-copy.ts';

const withProtocol = (ports: readonly NetworkPolicyPort[]): readonly NetworkPolicyPort[] =>
  mapItems(ports, (port) => fillAbsent(port, { protocol: 'TCP' }));

export const networkPolicyDefaults = (object: NetworkPolicy): NetworkPolicy =>
  mapField(object, 'spec', specDefaults);

function specDefaults(spec: NetworkPolicySpec): NetworkPolicySpec {
  const withPorts = mapField(
    mapField(spec, 'ingress', (rules) =>
      mapItems(rules, (rule) => mapField(rule, 'ports', withProtocol)),
    ),
    'egress',
    (rules) => mapItems(rules, (rule) => mapField(rule, 'ports', withProtocol)),
  );
  if ((withPorts.policyTypes ?? []).length > 0) return withPorts;
  const hasEgress = (withPorts.egress ?? []).length > 0;
  return { ...withPorts, policyTypes: hasEgress ? ['Ingress', 'Egress'] : ['Ingress'] };
}

export const validateNetworkPolicy = validateMetadata<NetworkPolicy>(
  { namespaced: true, name: nameIsDnsSubdomain },
  ({ spec }) => {
    const errors: Errors = [];
    if (spec === undefined) return errors;
    checkLabelSelector(errors, spec.podSelector, 'spec.podSelector');
    for (const [index, { ports, from }] of (spec.ingress ?? []).entries()) {
      checkRule(errors, ports, from, at('spec.ingress', index), 'from');
    }
    for (const [index, { ports, to }] of (spec.egress ?? []).entries()) {
      checkRule(errors, ports, to, at('spec.egress', index), 'to');
    }
    const types = spec.policyTypes ?? [];
    if (types.length > 2) {
      errors.push(invalid('spec.policyTypes', types, 'may not specify more than two policyTypes'));
    } else {
      for (const [index, type] of types.entries()) {
        checkAmong(errors, at('spec.policyTypes', index), type, ['Ingress', 'Egress']);
      }
    }
    return errors;
  },
);

function checkRule(
  errors: Errors,
  ports: readonly NetworkPolicyPort[] = [],
  peers: readonly NetworkPolicyPeer[] = [],
  path: string,
  side: string,
): void {
  for (const [index, { protocol, port, endPort }] of ports.entries()) {
    const portPath = at(child(path, 'ports'), index);
    checkAmong(errors, child(portPath, 'protocol'), protocol, ['TCP', 'UDP', 'SCTP']);
    if (port === undefined) {
      if (endPort !== undefined) {
        errors.push(
          invalid(
            child(portPath, 'endPort'),
            endPort,
            'may not be specified when `port` is not specified',
          ),
        );
      }
      continue;
    }
    checkPort(errors, child(portPath, 'port'), port);
    if (endPort === undefined) continue;
    if (typeof port === 'string') {
      errors.push(
        invalid(
          child(portPath, 'endPort'),
          endPort,
          'may not be specified when `port` is non-numeric',
        ),
      );
    } else if (endPort < port) {
      errors.push(
        invalid(child(portPath, 'endPort'), port, 'must be greater than or equal to `port`'),
      );
    }
    checkPort(errors, child(portPath, 'endPort'), endPort);
  }
  for (const [index, peer] of peers.entries())
    checkPeer(errors, peer, at(child(path, side), index));
}

function checkPeer(
  errors: Errors,
  { podSelector, namespaceSelector, ipBlock }: NetworkPolicyPeer,
  path: string,
): void {
  checkLabelSelector(errors, podSelector, child(path, 'podSelector'));
  checkLabelSelector(errors, namespaceSelector, child(path, 'namespaceSelector'));
  if (!podSelector && !namespaceSelector && !ipBlock) {
    errors.push(required(path, 'must specify a peer'));
  } else if (ipBlock && (podSelector || namespaceSelector)) {
    errors.push(forbidden(path, 'may not specify both ipBlock and another peer'));
  }
  if (!ipBlock) return;
  const cidrPath = child(path, 'ipBlock.cidr');
  if (!ipBlock.cidr) errors.push(required(cidrPath));
  else if (!isCidr(ipBlock.cidr)) errors.push(invalid(cidrPath, ipBlock.cidr, cidrMessage));
  else {
    for (const [index, range] of (ipBlock.except ?? []).entries()) {
      const where = at(child(path, 'ipBlock.except'), index);
      if (!isCidr(range)) errors.push(invalid(where, range, cidrMessage));
      else if (!isStrictSubset(range, ipBlock.cidr))
        errors.push(invalid(where, range, 'must be a strict subset of `cidr`'));
    }
  }
}

/** For IPv6 ranges, compares only the prefix lengths. The simulation has no IPv6 packets. */
function isStrictSubset(inner: string, outer: string): boolean {
  const [[ip = '', bits], [outerIp = '', outerBits]] = [inner.split('/'), outer.split('/')];
  if (Number(bits) <= Number(outerBits) || isIpv4(ip) !== isIpv4(outerIp)) return false;
  const network = (address: string) =>
    address
      .split('.')
      .map((part) => Number(part).toString(2).padStart(8, '0'))
      .join('')
      .slice(0, Number(outerBits));
  return !isIpv4(ip) || network(ip) === network(outerIp);
}
