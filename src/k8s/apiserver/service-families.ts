/**
 * Sets a Service's IP families in an IPv4-only cluster.
 * The rules are those of pkg/registry/core/service/storage (alloc.go, storage.go).
 */
import { isDeepEqual } from '../../api/equal.ts';
import { type FieldError, at, invalid } from '../../api/field.ts';
import { checkAddresses } from '../../api/kinds/service-addresses.ts';
import type { ServicePort, ServiceSpec } from '../../api/types.gen.ts';

/** Returns the spec with its inherited addresses and its IP families, and any errors in them. */
export function completeServiceSpec(
  given: ServiceSpec,
  previous: ServiceSpec | undefined,
): { readonly spec: ServiceSpec; readonly errors: readonly FieldError[] } {
  let spec = given;
  if (previous !== undefined) for (const rule of updateRules) spec = rule(spec, previous) || spec;
  if (spec.clusterIP && !spec.clusterIPs) spec = { ...spec, clusterIPs: [spec.clusterIP] };
  if (!hasClusterIp(spec)) return { spec, errors: [] };
  const ipFamilyPolicy =
    spec.ipFamilyPolicy ??
    previous?.ipFamilyPolicy ??
    (isManual(spec) ? 'RequireDualStack' : 'SingleStack');
  return {
    spec: { ...spec, ipFamilies: familiesOf(spec, ipFamilyPolicy), ipFamilyPolicy },
    errors: errorsOf(spec, ipFamilyPolicy),
  };
}

/** Returns the spec with one field completed, or false if the rule does not apply. */
type Completion = (spec: ServiceSpec, previous: ServiceSpec) => ServiceSpec | false;

const hasClusterIp = ({ type }: ServiceSpec): boolean => type !== 'ExternalName';
const hasNodePorts = ({ type }: ServiceSpec): boolean =>
  type === 'NodePort' || type === 'LoadBalancer';

/** The rules that carry allocations over an update, in order. */
const updateRules: readonly Completion[] = [
  (spec, previous) => {
    const { clusterIP } = previous;
    const clusterIPs = spec.clusterIPs ?? previous.clusterIPs;
    return (
      !spec.clusterIP &&
      !!clusterIP &&
      [spec, previous].every(hasClusterIp) && {
        ...spec,
        clusterIP,
        ...(clusterIPs && { clusterIPs }),
      }
    );
  },
  (spec, previous) =>
    [spec, previous].every(hasNodePorts) && {
      ...spec,
      ports: inheritNodePorts(spec.ports, previous.ports),
    },
  // A client that changes only clusterIP leaves the list outdated.
  (spec, previous) =>
    spec.clusterIP !== previous.clusterIP &&
    isDeepEqual(spec.clusterIPs, previous.clusterIPs) &&
    (spec.clusterIP ? { ...spec, clusterIPs: [spec.clusterIP] } : withoutClusterIps(spec)),
];

const withoutClusterIps = ({ clusterIP: _, clusterIPs: __, ...rest }: ServiceSpec): ServiceSpec =>
  rest;

function inheritNodePorts(
  ports: readonly ServicePort[] = [],
  previous: readonly ServicePort[] = [],
): ServicePort[] {
  const unclaimed = previous.filter(
    (old) => !ports.some(({ nodePort }) => nodePort && nodePort === old.nodePort),
  );
  return ports.map((one) => {
    const { nodePort } =
      unclaimed.find(({ port, protocol }) => port === one.port && protocol === one.protocol) ?? {};
    return nodePort && !one.nodePort ? { ...one, nodePort } : one;
  });
}

/** Whether the cluster provides neither the address nor the endpoints, so any family is possible. */
const isManual = ({ clusterIP, selector = {} }: ServiceSpec): boolean =>
  clusterIP === 'None' && Object.keys(selector).length === 0;

function familiesOf(spec: ServiceSpec, policy: string): readonly string[] {
  const [first = 'IPv4', ...others] = spec.ipFamilies ?? [];
  const getsBoth = others.length === 0 && isManual(spec) && policy !== 'SingleStack';
  return getsBoth ? [first, first === 'IPv4' ? 'IPv6' : 'IPv4'] : [first, ...others];
}

/** Returns the errors of the first group that has any: malformed, contradictory or unavailable. */
function errorsOf(spec: ServiceSpec, policy: string): readonly FieldError[] {
  const { ipFamilies = [] } = spec;
  const refuse = (refused: string, text: string): FieldError[] =>
    policy === refused ? [invalid('spec.ipFamilyPolicy', policy, text)] : [];
  const malformed: FieldError[] = [];
  checkAddresses(malformed, spec);
  const contradictory =
    ipFamilies.length === 2
      ? refuse(
          'SingleStack',
          "must be 'RequireDualStack' or 'PreferDualStack' when multiple IP families are specified",
        )
      : [];
  const unavailable = isManual(spec)
    ? []
    : [
        ...refuse('RequireDualStack', 'this cluster is not configured for dual-stack services'),
        ...ipFamilies.flatMap((family, index) =>
          family === 'IPv4'
            ? []
            : invalid(at('spec.ipFamilies', index), family, 'not configured on this cluster'),
        ),
      ];
  return [malformed, contradictory, unavailable].find((group) => group.length > 0) ?? [];
}
