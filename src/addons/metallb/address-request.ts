/** Reads the address, pool and sharing that a Service asks MetalLB for. */
import { keyOf } from '../../api/object.ts';
import { type Labels, formatLabels } from '../../api/selectors.ts';
import type { Service } from '../../api/types.gen.ts';
import { isIp } from '../../host/net/address.ts';
import { goQuote } from '../../lib/go/text.ts';
import { type Pool, isIpv6, matchesAny } from './pools.ts';

export const deprecatedPrefix = 'metallb.universe.tf';

export interface AddressRequest {
  readonly key: string;
  /** The requested address, if there is a well-formed one. */
  readonly ip?: string;
  /** The reason why the requested address is malformed. */
  readonly error?: string;
  readonly poolName: string | undefined;
  /** Services can share an address if this is set and equal. */
  readonly sharingGroup: string | undefined;
  /** The Service's ports, such as `TCP/80`. */
  readonly ports: readonly string[];
  readonly mayUse: (pool: Pool) => boolean;
}

const annotationOf = ({ metadata: { annotations } }: Service, name: string): string | undefined =>
  (annotations?.[`metallb.io/${name}`] ?? annotations?.[`${deprecatedPrefix}/${name}`]) ||
  undefined;

export function readRequest(
  service: Service,
  labelsOf: (namespace: string) => Labels,
): AddressRequest {
  const { spec, metadata } = service;
  const { namespace = '', labels } = metadata;
  const sharingKey = annotationOf(service, 'allow-shared-ip');
  const backends = spec?.externalTrafficPolicy === 'Local' ? formatLabels(spec.selector) : '';
  return {
    key: keyOf(service),
    ...readAddress(annotationOf(service, 'loadBalancerIPs'), spec?.loadBalancerIP),
    poolName: annotationOf(service, 'address-pool'),
    sharingGroup: sharingKey && `${sharingKey}\n${backends}`,
    ports: (spec?.ports ?? []).map(({ protocol, port }) => `${protocol}/${port}`),
    mayUse({ object }) {
      const {
        namespaces = [],
        namespaceSelectors = [],
        serviceSelectors = [],
      } = object.spec.serviceAllocation ?? {};
      const isForNamespace =
        namespaces.length + namespaceSelectors.length === 0 ||
        namespaces.includes(namespace) ||
        matchesAny(namespaceSelectors, labelsOf(namespace));
      return (
        isForNamespace && (serviceSelectors.length === 0 || matchesAny(serviceSelectors, labels))
      );
    },
  };
}

function readAddress(annotation = '', field = ''): Pick<AddressRequest, 'ip' | 'error'> {
  if (annotation && field)
    return {
      error: 'service can not have both metallb.io/loadBalancerIPs and svc.Spec.LoadBalancerIP',
    };
  if (!annotation && !field) return {};
  const ip = field || annotation.trim();
  if (isIp(ip)) return { ip };
  const items = field ? [field] : annotation.split(',').map((item) => item.trim());
  const source = field ? 'spec.loadBalancerIP' : 'metallb.io/loadBalancerIPs:';
  return {
    error: items.every((item) => isIp(item) || isIpv6(item))
      ? `requested loadBalancer IP(s) [${items.map(goQuote).join(' ')}] does not match the ipFamily of the service`
      : `invalid ${source} ${goQuote(field || annotation)}`,
  };
}
