/**
 * Follows pkg/apis/core/validation/validation.go.
 */
import { nameIsDnsSubdomain } from '../names.ts';
import type { EndpointAddress, EndpointPort, Endpoints, EndpointSubset } from '../types.gen.ts';
import { ordinaryIp } from './ip-validation.ts';
import { validateMetadata } from './metadata.ts';
import { each, eachNew, errorsOf, fields } from './rule-table.ts';
import {
  dnsLabel,
  dnsSubdomain,
  ifSet,
  ipAddress,
  namedIfSeveral,
  requiredIf,
  validPort,
  validProtocol,
} from './value-rules.ts';

export const validateEndpoints = validateMetadata<Endpoints>(
  { namespaced: true, name: nameIsDnsSubdomain },
  (next, previous) =>
    next.subsets === previous?.subsets
      ? []
      : errorsOf(
          endpoints,
          next,
          new Set(previous?.subsets?.flatMap(({ addresses }) => addresses ?? [])),
        ),
);

/** The ready addresses of the stored object, which need no second check. */
type Stored = ReadonlySet<EndpointAddress>;

const address = fields<EndpointAddress>(
  { ip: ipAddress, 'hostname?': ifSet(dnsLabel), 'nodeName?': dnsSubdomain },
  { ip: ordinaryIp },
);

const endpoints = fields<Endpoints, Stored>({
  subsets: each(
    requiredIf(
      (subset) => !subset.addresses?.length && !subset.notReadyAddresses?.length,
      'must specify `addresses` or `notReadyAddresses`',
    ),
    fields<EndpointSubset, Stored>({
      addresses: eachNew<EndpointAddress>(address),
      notReadyAddresses: each(address),
      ports: each(
        fields<EndpointPort>({
          name: [namedIfSeveral, ifSet(dnsLabel)],
          port: validPort,
          protocol: validProtocol,
        }),
      ),
    }),
  ),
});
