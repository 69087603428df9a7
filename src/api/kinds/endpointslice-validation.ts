/**
 * Follows pkg/apis/discovery/validation/validation.go.
 */
import { nameIsDnsSubdomain } from '../names.ts';
import type { DiscoveryEndpointPort, Endpoint, EndpointSlice } from '../types.gen.ts';
import { validateImmutable } from '../validation/object-meta.ts';
import { isIpv4, isIpv6 } from './checks.ts';
import { ordinaryIp } from './ip-validation.ts';
import { validateMetadata } from './metadata.ts';
import {
  byField,
  type Check,
  each,
  eachNew,
  errorsOf,
  fields,
  first,
  rule,
  when,
  withContext,
} from './rule-table.ts';
import {
  dnsLabel,
  dnsSubdomain,
  ifSet,
  invalidIf,
  maxItems,
  nonEmpty,
  oneOf,
  qualifiedName,
  unique,
  validProtocol,
} from './value-rules.ts';

export const validateEndpointSlice = validateMetadata<EndpointSlice>(
  { namespaced: true, name: nameIsDnsSubdomain },
  (next, previous) => errorsOf(slice, next, previous),
);

type Previous = EndpointSlice | undefined;

function endpointsWith(...address: Check<string>[]): Check<EndpointSlice, unknown, Previous> {
  const endpoint = fields<Endpoint>({
    addresses: [nonEmpty('must contain at least 1 address'), maxItems(100), each(...address)],
    'nodeName?': dnsSubdomain,
    'hostname?': dnsLabel,
  });
  return fields<EndpointSlice, Previous>({
    endpoints: first(
      maxItems(1000),
      withContext<readonly Endpoint[], unknown, Set<Endpoint>, Previous>(
        (_list, _slice, { context }) => new Set(context?.endpoints),
        eachNew<Endpoint>(endpoint),
      ),
    ),
  });
}

const addressTypes = {
  FQDN: endpointsWith(dnsSubdomain),
  IPv4: endpointsWith(
    invalidIf((ip) => !isIpv4(ip), 'must be a valid IPv4 address'),
    ordinaryIp,
  ),
  IPv6: endpointsWith(
    invalidIf((ip) => !isIpv6(ip), 'must be a valid IPv6 address'),
    ordinaryIp,
  ),
};

const port = fields<DiscoveryEndpointPort>({
  name: [ifSet(dnsLabel), unique()],
  protocol: validProtocol,
  'appProtocol?': qualifiedName,
});

const slice = fields<EndpointSlice, Previous>(
  { addressType: oneOf(...Object.keys(addressTypes)) },
  byField<EndpointSlice, Previous>('addressType', addressTypes, endpointsWith()),
  {
    ports: when(
      (ports, _, { context }) => ports !== context?.ports,
      first(maxItems(20_000), each(port)),
    ),
    addressType: rule(
      (type, path, _, { context }) => context && validateImmutable(type, context.addressType, path),
    ),
  },
);
