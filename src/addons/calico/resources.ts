/** The custom resources of Calico and its operator. Their definitions accept any content. */
import type { ApiObject } from '../../api/object.ts';
import type { Resource } from '../../k8s/client/index.ts';
import type { JsonObject } from '../../lib/json.ts';
import { hasCorrection } from '../../lib/corrections.ts';
import { annotationsSizeLimit } from '../../api/validation/object-meta.ts';

export type IPPool = ApiObject & {
  readonly spec?: {
    readonly cidr?: string;
    readonly blockSize?: number;
    readonly natOutgoing?: boolean;
    readonly disabled?: boolean;
  };
};

/** A part of a pool that belongs to one node. `affinity` is `host:NODE`. */
export type IPAMBlock = ApiObject & {
  readonly spec?: { readonly cidr?: string; readonly affinity?: string };
};

export const calicoGroup = 'crd.projectcalico.org';
export const operatorGroup = 'operator.tigera.io';

/** Returns the resource of a kind in version v1. */
export const resourceOf = (group: string, kind: string, namespaced = false): Resource => ({
  group,
  version: 'v1',
  kind,
  plural: `${kind.toLowerCase().replace(/s$/, 'se').replace(/y$/, 'ie')}s`,
  namespaced,
});

export const ipPools = resourceOf(calicoGroup, 'IPPool');
export const ipamBlocks = resourceOf(calicoGroup, 'IPAMBlock');
export const blockAffinities = resourceOf(calicoGroup, 'BlockAffinity');
export const installations = resourceOf(operatorGroup, 'Installation');
export const tigeraStatuses = resourceOf(operatorGroup, 'TigeraStatus');

function definitionOf(
  { group, kind, plural, namespaced }: Resource,
  schema?: JsonObject,
): JsonObject {
  const column = (name: string, type: string, condition: string, field: string) => ({
    name,
    type,
    jsonPath: `.status.conditions[?(@.type=='${condition}')].${field}`,
  });
  const statusFields = {
    subresources: { status: {} },
    additionalPrinterColumns: [
      ...['Available', 'Progressing', 'Degraded'].map((is) => column(is, 'string', is, 'status')),
      column('Since', 'date', 'Available', 'lastTransitionTime'),
    ],
  };
  const openAPIV3Schema = {
    type: 'object',
    'x-kubernetes-preserve-unknown-fields': true,
    ...schema,
  };
  const version = { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema } };
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: {
      group,
      names: { kind, plural },
      scope: namespaced ? 'Namespaced' : 'Cluster',
      versions: [kind === tigeraStatuses.kind ? { ...version, ...statusFields } : version],
    },
  };
}

export const calicoDefinitions = (): JsonObject[] =>
  `BGPConfiguration BGPPeer BlockAffinity CalicoNodeStatus ClusterInformation FelixConfiguration
  GlobalNetworkPolicy GlobalNetworkSet HostEndpoint IPAMBlock IPAMConfig IPAMHandle IPPool IPReservation
  KubeControllersConfiguration NetworkPolicy NetworkSet`
    .split(/\s+/)
    .map((kind) => definitionOf(resourceOf(calicoGroup, kind, kind.startsWith('Network'))));

/** Returns the definitions that come with the operator, including Calico's. */
export const operatorDefinitions = (installationSchema?: JsonObject): JsonObject[] => [
  ...calicoDefinitions(),
  ...['APIServer', 'Goldmane', 'ImageSet', 'Installation', 'TigeraStatus', 'Whisker'].map((kind) =>
    definitionOf(
      resourceOf(operatorGroup, kind),
      kind === installations.kind ? installationSchema : {},
    ),
  ),
];

/** Returns them for a manifest. As the real one, Installation's does not fit into the last-applied annotation. */
export function publishedDefinitions(revision: number): JsonObject[] {
  if (!hasCorrection({ revision }, 'largeCalicoDefinition')) return operatorDefinitions();
  const line =
    'This text stands for the real schema, which is too large for kubectl apply. Use kubectl create, or --server-side.\n';
  const description = line.repeat(Math.ceil(annotationsSizeLimit / line.length));
  return operatorDefinitions({ externalDocs: { description } });
}
