/** The objects that every cluster has from the start. See bootstrap.ts. */
import type { JsonObject } from '../../lib/json.ts';
import { Ipv4Range } from './ipv4-range.ts';
import type { ServerOptions } from './options.ts';
import { defaultRoles } from './default-roles.ts';

const namespaces = ['kube-system', 'kube-public', 'kube-node-lease', 'default'];

/** Returns the objects that the server creates if they are missing, but does not update. */
export function bootstrapObjects(options: ServerOptions, release: string): readonly JsonObject[] {
  const isRbac = options.authorizationModes.includes('RBAC');
  return [
    ...namespaces.map((name): JsonObject => ({
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name },
    })),
    serviceCidr(options),
    kubernetesService(options),
    ...priorityClasses,
    ...(isRbac ? defaultRoles(release) : []),
  ];
}

/**
 * The ServiceCIDR for `--service-cluster-ip-range`
 * (pkg/controlplane/controller/defaultservicecidr).
 */
const serviceCidr = ({ serviceRange }: ServerOptions): JsonObject => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'ServiceCIDR',
  metadata: { name: 'kubernetes' },
  spec: { cidrs: [serviceRange] },
});

function kubernetesService({ serviceRange, securePort }: ServerOptions): JsonObject {
  const clusterIP = new Ipv4Range(serviceRange).at(1);
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: {
      name: 'kubernetes',
      namespace: 'default',
      labels: { component: 'apiserver', provider: 'kubernetes' },
    },
    spec: {
      type: 'ClusterIP',
      clusterIP,
      clusterIPs: [clusterIP],
      sessionAffinity: 'None',
      ports: [{ name: 'https', protocol: 'TCP', port: 443, targetPort: securePort }],
      ipFamilies: ['IPv4'],
      ipFamilyPolicy: 'SingleStack',
    },
  };
}

/** Returns the endpoints of the `kubernetes` Service, which the server keeps up to date. */
export function kubernetesEndpoints(
  { securePort }: ServerOptions,
  addresses: readonly string[],
): readonly JsonObject[] {
  const metadata = { name: 'kubernetes', namespace: 'default' };
  const mirrored = { 'endpointslice.kubernetes.io/skip-mirror': 'true' };
  return [
    {
      apiVersion: 'v1',
      kind: 'Endpoints',
      metadata: { ...metadata, labels: mirrored },
      subsets: [
        {
          addresses: addresses.map((ip) => ({ ip })),
          ports: [{ name: 'https', port: securePort, protocol: 'TCP' }],
        },
      ],
    },
    {
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      metadata: { ...metadata, labels: { 'kubernetes.io/service-name': 'kubernetes' } },
      addressType: 'IPv4',
      endpoints: addresses.map((ip) => ({ addresses: [ip], conditions: { ready: true } })),
      ports: [{ name: 'https', port: securePort, protocol: 'TCP' }],
    },
  ];
}

/** pkg/apis/scheduling/v1/helpers.go (systemPriorityClasses). */
const priorityClasses: readonly JsonObject[] = [
  {
    apiVersion: 'scheduling.k8s.io/v1',
    kind: 'PriorityClass',
    metadata: { name: 'system-node-critical' },
    value: 2000001000,
    description: 'Used for system critical pods that must not be moved from their current node.',
  },
  {
    apiVersion: 'scheduling.k8s.io/v1',
    kind: 'PriorityClass',
    metadata: { name: 'system-cluster-critical' },
    value: 2000000000,
    description:
      'Used for system critical pods that must run in the cluster, but can be moved to another node if necessary.',
  },
];
