/**
 * Addresses and ports of a Service.
 * Follows pkg/apis/core/validation/validation.go.
 */
import { at, child, duplicate, forbidden, invalid } from '../field.ts';
import { goValue } from '../go/syntax.ts';
import type { ServicePort, ServiceSpec } from '../types.gen.ts';
import { type Errors, isIpv6 } from './checks.ts';
import { all, each, fields, first, plain, rule, when } from './rule-table.ts';
import {
  among,
  dnsLabel,
  ifSet,
  invalidIf,
  ipAddress,
  namedIfSeveral,
  oneOf,
  qualifiedName,
  requiredIf,
  unique,
  validPort,
  validProtocol,
} from './value-rules.ts';

export function checkKubeletPort(errors: Errors, { ports = [] }: ServiceSpec): void {
  for (const [index, { port }] of ports.entries()) {
    if (port !== 10250) continue;
    errors.push(
      invalid(
        at('spec.ports', index),
        port,
        'may not expose port 10250 externally since it is used by kubelet',
      ),
    );
  }
}

export const checkPorts = plain<readonly ServicePort[]>(
  each(
    fields<ServicePort>({
      name: [namedIfSeveral, ifSet(dnsLabel, unique())],
      port: validPort,
      protocol: validProtocol,
      targetPort: validPort,
      'appProtocol?': qualifiedName,
    }),
  ),
);

const clusterAddresses = first<readonly string[], ServiceSpec>(
  all(
    each(ipAddress),
    invalidIf((ips) => ips.length > 2, 'may only hold up to 2 values'),
  ),
  all(
    invalidIf(
      (ips) => new Set(ips.map(isIpv6)).size < ips.length,
      'may specify no more than one IP for each IP family',
    ),
    each(
      rule((ip, path, { ipFamilies }, { index }) => {
        const family = ipFamilies?.[index];
        return (
          family !== undefined &&
          (family === 'IPv6') !== isIpv6(ip) &&
          invalid(path, ip, `expected an ${family} value as indicated by \`ipFamilies[${index}]\``)
        );
      }),
    ),
  ),
);

const addressFields = fields<ServiceSpec>({
  clusterIPs: first(
    requiredIf((ips, { clusterIP }) => clusterIP && !ips?.length),
    invalidIf(
      (ips, { clusterIP }) => clusterIP && ips?.[0] !== clusterIP,
      'first value must match `clusterIP`',
    ),
    invalidIf(
      (ips, { clusterIP }) => !clusterIP && ips?.length,
      'must be empty when `clusterIP` is not specified',
    ),
  ),
  ipFamilies: each(among('IPv4', 'IPv6'), unique()),
  'ipFamilyPolicy?': oneOf('PreferDualStack', 'RequireDualStack', 'SingleStack'),
  'clusterIPs?': [
    invalidIf(
      (ips) => ips[0] === 'None' && ips.length > 1,
      "'None' must be the first and only value",
    ),
    when((ips) => ips[0] !== 'None', clusterAddresses),
  ],
});

export const checkAddresses = (errors: Errors, spec: ServiceSpec): void =>
  addressFields(errors, spec, 'spec');

export function checkNodePorts(errors: Errors, { type, ports = [] }: ServiceSpec): void {
  const [nodePorts, pairs] = [new Set<string>(), new Set<string>()];
  if (type === 'ClusterIP') {
    for (const [index, { nodePort }] of ports.entries()) {
      if (!nodePort) continue;
      errors.push(
        forbidden(
          child(at('spec.ports', index), 'nodePort'),
          "may not be used when `type` is 'ClusterIP'",
        ),
      );
    }
  }
  for (const [index, { nodePort, protocol }] of ports.entries()) {
    if (!nodePort) continue;
    const key = `${protocol}/${nodePort}`;
    const path = child(at('spec.ports', index), 'nodePort');
    if (nodePorts.has(key)) errors.push(duplicate(path, nodePort));
    nodePorts.add(key);
  }
  for (const [index, { port, protocol }] of ports.entries()) {
    const key = `${protocol}/${port}`;
    if (pairs.has(key)) {
      errors.push(duplicate(at('spec.ports', index), goValue('ServicePort', { protocol, port })));
    }
    pairs.add(key);
  }
}
