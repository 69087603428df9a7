/** Answers the page's question what can be deployed from the added files, and whether it fits the cluster. */
import { podRequests } from '../../api/kinds/pod/queries.ts';
import { maxNodesInPool } from '../../api/node-pool.ts';
import { quantityMillis, quantityValue } from '../../api/quantity.ts';
import { diskDriver } from '../../api/storage.ts';
import type { ApiObject } from '../../api/object.ts';
import type { IngressClass, Node, Pod, StorageClass } from '../../api/types.gen.ts';
import type { Deployable } from '../../lib/deployables/deployable.ts';
import {
  type ClusterFeatures,
  type DeployOffer,
  type DeployOffers,
  fitOf,
  type StorageOffer,
} from '../../lib/deployables/fit.ts';
import { topNameOf } from '../../lib/file-import.ts';
import type { JsonObject } from '../../lib/json.ts';
import { diskObjects } from '../../programs/cloud/csi-controller/objects.ts';
import { sharedStorageClass } from '../../programs/cloud/shared-volumes.ts';
import { findDeployables } from '../../programs/deployables/find-deployables.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import type { WorldDefinition } from '../../world/definition.ts';
import type { TimedInput } from '../../world/inputs/input.ts';
import type { ObservedWorld } from '../observed-world.ts';
import { homeFilesWithPending, type PlayedWorld } from './console-queries.ts';
import { observerOfContext } from './current-context.ts';

const maxOffers = 200;

/**
 * Searches what the inputs have added, the latest first. If they have added nothing, it searches the home folder.
 * @param scope `latest` searches only the files that were just added.
 */
export function deployOffersAt(
  world: PlayedWorld,
  inputs: readonly TimedInput[],
  scope: 'latest' | 'all',
): DeployOffers {
  const all = inputs
    .flatMap(({ input }) => (input.type === 'files' ? [input.files] : []))
    .toReversed();
  const added = scope === 'latest' ? all.slice(0, 1) : all;
  const home = homeFilesWithPending(world, inputs);
  const searched = new Set<string>();
  const found = (added.length > 0 ? added : [home]).flatMap((files) => {
    const places = new Set(
      files.map(({ path }) => topNameOf(path)).filter((name) => !searched.has(name)),
    );
    for (const name of places) searched.add(name);
    return findDeployables(home.filter(({ path }) => places.has(topNameOf(path))));
  });
  return {
    places: added.length > 0 ? [...searched] : [],
    offers: found.slice(0, maxOffers).map((deployable) => offerOf(deployable, world)),
  };
}

function offerOf(deployable: Deployable, world: ObservedWorld): DeployOffer {
  const here = fitOf(
    deployable.needs,
    featuresOf(observerOfContext(world).cluster, world.definition, deployable.namespaces),
  );
  const inCloud = fitOf(deployable.needs, newCloud);
  const isBetter =
    here.lacks.some(({ type }) => type === 'cluster') || inCloud.lacks.length < here.lacks.length;
  return {
    deployable: { ...deployable, variants: [] },
    here,
    ...(isBetter && !world.definition.isCloud && { inCloud }),
    variants: deployable.variants.map((variant) => offerOf(variant, world)),
  };
}

const isDefault = ({ kind, metadata }: ApiObject): boolean =>
  metadata.annotations?.[`${kind.toLowerCase()}.kubernetes.io/is-default-class`] === 'true';

function storageOfferOf(storageClass: StorageClass): StorageOffer {
  const { apiVersion: _version, kind: _kind, metadata, ...fields } = storageClass;
  return {
    name: metadata.name,
    isDefault: isDefault(storageClass),
    isDisk: storageClass.provisioner === diskDriver,
    fields: fields as unknown as JsonObject,
  };
}

const pool = { maxNodes: maxNodesInPool, cpuMillis: 1_900, memoryBytes: 3_700 * 2 ** 20 };

/** The features of the world `cloud` as it opens. A test compares this with the world. */
export const newCloud: ClusterFeatures = {
  storageClasses: ([sharedStorageClass, ...diskObjects] as unknown as StorageClass[])
    .filter(({ kind }) => kind === 'StorageClass')
    .map(storageOfferOf),
  ingressClasses: [{ name: 'nginx', controller: 'k8s.io/ingress-nginx', isDefault: false }],
  gatewayClasses: ['nginx'],
  loadBalancer: true,
  metrics: true,
  nodes: 3,
  cpuMillis: 5_200,
  memoryBytes: 10_700 * 2 ** 20,
  pool,
};

/** @param ownNamespaces their Pods take no room, since they may be those of an earlier deployment. */
export function featuresOf(
  cluster: ClusterState,
  definition: WorldDefinition,
  ownNamespaces: readonly string[],
): ClusterFeatures {
  const all = <T extends ApiObject>(kind: string): T[] => [...cluster.of<T>(kind).values()];
  const { isCloud, isDesktop, setup } = definition;
  const nodes = all<Node>('Node').filter(
    ({ spec }) =>
      !spec?.unschedulable && !spec?.taints?.some(({ effect }) => effect !== 'PreferNoSchedule'),
  );
  const names = new Set(nodes.map(({ metadata }) => metadata.name));
  const requests = all<Pod>('Pod')
    .filter(
      ({ metadata, spec }) =>
        names.has(spec.nodeName ?? '') && !ownNamespaces.includes(metadata.namespace ?? ''),
    )
    .filter(({ status }) => status?.phase !== 'Succeeded' && status?.phase !== 'Failed')
    .map(podRequests);
  const free = (resource: string, read: (text: string) => number): number =>
    nodes.reduce((sum, { status }) => sum + read(String(status?.allocatable?.[resource] ?? 0)), 0) -
    requests.reduce((sum, amounts) => sum + (amounts[resource] ?? 0), 0);
  return {
    storageClasses: all<StorageClass>('StorageClass').map(storageOfferOf),
    ingressClasses: all<IngressClass>('IngressClass').map((each) => ({
      name: each.metadata.name,
      controller: each.spec?.controller ?? '',
      isDefault: isDefault(each),
    })),
    gatewayClasses: all('GatewayClass').map(({ metadata }) => metadata.name),
    loadBalancer:
      isCloud === true ||
      isDesktop === true ||
      setup === 'minikube' ||
      all('IPAddressPool').length > 0,
    metrics: all('APIService').some(({ metadata }) => metadata.name === 'v1beta1.metrics.k8s.io'),
    nodes: nodes.length,
    cpuMillis: free('cpu', quantityMillis),
    memoryBytes: free('memory', quantityValue),
    ...(isCloud && { pool }),
  };
}
