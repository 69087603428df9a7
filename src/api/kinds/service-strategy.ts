/**
 * Prepares a Service for a write. The rules are those of pkg/registry/core/service/strategy.go.
 */
import { isDeepEqual } from '../equal.ts';
import type { Service, ServiceSpec } from '../types.gen.ts';
import { mapField, mapItems, withField, without } from './path-copy.ts';
import { isExternallyAccessible } from './service-defaults.ts';

export function prepareService(
  next: Service,
  previous: Service | undefined,
  subresource: '' | 'status',
): Service {
  if (previous === undefined) return { ...next, status: { loadBalancer: {} } };
  if (subresource === 'status') return withField(next, 'spec', previous.spec);
  const spec = withoutLeftovers(next.spec, previous.spec);
  const status =
    spec.type === 'LoadBalancer' ? previous.status : { ...previous.status, loadBalancer: {} };
  const isSame = isDeepEqual(status, previous.status);
  return withField(withField(next, 'spec', spec), 'status', isSame ? previous.status : status);
}

/** A setting that only some Services have a use for. */
interface Setting {
  readonly isUsedBy: (spec: ServiceSpec) => boolean;
  readonly isUnchanged: (next: ServiceSpec, previous: ServiceSpec) => boolean;
  readonly remove: (spec: ServiceSpec) => ServiceSpec;
}

/** Defines a setting whose fields are kept or removed together. */
const setting = (
  fields: readonly (keyof ServiceSpec)[],
  isUsedBy: Setting['isUsedBy'],
): Setting => ({
  isUsedBy,
  isUnchanged: (next, previous) => fields.every((name) => isDeepEqual(next[name], previous[name])),
  remove: (spec) => fields.reduce((rest, name) => without(rest, name), spec),
});

const isLoadBalancer = ({ type }: ServiceSpec): boolean => type === 'LoadBalancer';
const hasAddresses = ({ type }: ServiceSpec): boolean => type !== 'ExternalName';

const settings: readonly Setting[] = [
  setting(['allocateLoadBalancerNodePorts'], isLoadBalancer),
  setting(['loadBalancerClass'], isLoadBalancer),
  setting(['clusterIP', 'clusterIPs'], hasAddresses),
  setting(['ipFamilies'], hasAddresses),
  setting(['ipFamilyPolicy'], hasAddresses),
  setting(['externalTrafficPolicy'], isExternallyAccessible),
  setting(
    ['healthCheckNodePort'],
    (spec) => isLoadBalancer(spec) && spec.externalTrafficPolicy === 'Local',
  ),
  {
    isUsedBy: (spec) => isLoadBalancer(spec) || spec.type === 'NodePort',
    isUnchanged: ({ ports }, previous) =>
      (ports ?? []).every(
        ({ nodePort }) => !nodePort || previous.ports?.some((old) => old.nodePort === nodePort),
      ),
    remove: (spec) =>
      mapField(spec, 'ports', (ports) => mapItems(ports, (port) => without(port, 'nodePort'))),
  },
];

/** Drops only fields that the client did not change. Changed ones must fail validation. */
function withoutLeftovers(next: ServiceSpec, previous: ServiceSpec): ServiceSpec {
  return settings
    .filter(
      (one) => one.isUsedBy(previous) && !one.isUsedBy(next) && one.isUnchanged(next, previous),
    )
    .reduce((spec, { remove }) => remove(spec), next);
}
