/** Sends the administrator's requests with which a snapshot is restored, or a review replaces Pods. */
import { kindByGvk } from '../../api/kinds/index.ts';
import type { ApiObject } from '../../api/object.ts';
import type { CustomResourceDefinition } from '../../api/types.gen.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import { adminCredentialOf } from '../../world/disks/cluster-kubeconfigs.ts';
import type { Input, World } from '../../world/index.ts';

interface Client {
  readonly world: World;
  readonly state: ClusterState;
  enter(input: Input, ms: number): void;
}
type SendRequest = (method: string, object: ApiObject, body: unknown) => void;

const defaultCredential = {
  type: 'certificate',
  commonName: 'kubernetes-admin',
  organizations: ['kubeadm:cluster-admins'],
};

/** @param cluster one of the world's clusters; undefined if it has only one. */
export function adminRequests(learner: Client, cluster: string | undefined): SendRequest {
  const { definition } = learner.world;
  const credential = cluster ? adminCredentialOf(definition, cluster) : defaultCredential;
  return (method, object, body) => {
    const { apiVersion, kind, metadata } = object;
    const plural =
      kindByGvk(apiVersion, kind)?.plural ??
      customPlural(learner.state.forCluster(cluster), object);
    // Skip kinds whose definition is gone; the final comparison detects them.
    if (plural === undefined) return;
    const within = metadata.namespace === undefined ? '' : `namespaces/${metadata.namespace}/`;
    const folder = `/${apiVersion.includes('/') ? 'apis' : 'api'}/${apiVersion}/${within}${plural}`;
    const path = method === 'POST' ? folder : `${folder}/${metadata.name}`;
    const headers = { 'content-type': 'application/json' };
    // The API server updates a custom resource only if the request names its version.
    const isCustomUpdate = method === 'PUT' && kindByGvk(apiVersion, kind) === undefined;
    const sent = isCustomUpdate ? withVersion(body as ApiObject, learner, cluster) : body;
    // Without a policy, a Job would leave its Pods behind.
    const options = method === 'DELETE' && { propagationPolicy: 'Background', ...(body as object) };
    const request = { method, path, headers, credential, body: options || sent };
    const message = { type: 'request', id: nextId(learner), request };
    learner.enter({ type: 'api', client: 1, message, ...(cluster && { cluster }) }, 1);
  };
}

/** Returns the plural of a custom resource, such as a federation's policies. */
function customPlural(state: ClusterState, { apiVersion, kind }: ApiObject): string | undefined {
  const definitions = [...state.of<CustomResourceDefinition>('CustomResourceDefinition').values()];
  return definitions.find(
    ({ spec }) => spec.names.kind === kind && apiVersion.startsWith(`${spec.group}/`),
  )?.spec.names.plural;
}

function withVersion(body: ApiObject, { state }: Client, cluster: string | undefined): unknown {
  const { kind, metadata } = body;
  const current = state.forCluster(cluster).find(kind, metadata.name, metadata.namespace);
  return { ...body, metadata: { ...metadata, resourceVersion: current?.metadata.resourceVersion } };
}

const ids = new WeakMap<Client, number>();
function nextId(learner: Client): number {
  const id = (ids.get(learner) ?? 0) + 1;
  ids.set(learner, id);
  return id;
}
