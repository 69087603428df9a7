/**
 * The controller manager's connections to the members, made from each Cluster and its Secret. Upstream:
 * karmada pkg/util/membercluster_client.go.
 */
import type { Secret } from '../../../api/types.gen.ts';
import {
  ApiClient,
  type ClientConfig,
  Informer,
  type InformerHandler,
  parseServer,
  type Resource,
  resources,
  verifyOptionsFor,
} from '../../../k8s/client/index.ts';
import type { ApiObject } from '../../../api/object.ts';
import { decodeBase64 } from '../../../lib/formats/base64.ts';
import { type Cluster, clusters, karmadaVersion, managedLabel } from '../api.ts';
import type { Caches } from '../runner.ts';

type MemberAccess = Pick<ClientConfig, 'server' | 'credential' | 'trust'>;

/** Returns the address and credentials of a member, or an error message. */
export function accessTo(
  { metadata, spec }: Cluster,
  secret: Secret | undefined,
): MemberAccess | string {
  const server = parseServer(spec.apiEndpoint ?? '');
  if (server === undefined) return `the api endpoint of cluster ${metadata.name} is empty`;
  if (spec.secretRef === undefined) return `cluster ${metadata.name} does not have a secret`;
  if (secret === undefined) return `Secret "${spec.secretRef.name}" not found`;
  const { token, caBundle = '' } = secret.data ?? {};
  if (!token)
    return `the secret for cluster ${metadata.name} is missing a non-empty value for "token"`;
  return {
    server,
    credential: { type: 'token', token: decodeBase64(token) ?? '' },
    trust: spec.insecureSkipTLSVerification
      ? undefined
      : verifyOptionsFor(decodeBase64(caBundle), server.ip),
  };
}

interface Connection {
  /** The access that it was made with, as text. */
  readonly signature: string;
  readonly client: ApiClient;
  readonly informers: Map<string, Informer<ApiObject>>;
}

export class Members {
  private readonly caches: Caches;
  private readonly connections = new Map<string, Connection>();

  constructor(caches: Caches) {
    this.caches = caches;
    caches.on(clusters, { deleted: ({ metadata }) => this.disconnect(metadata.name) });
  }

  /** Returns the client for a member, or an error message. */
  clientOf(cluster: Cluster): ApiClient | string {
    const { name } = cluster.metadata;
    const { secretRef } = cluster.spec;
    const secret = this.caches.get<Secret>(
      resources.Secret,
      `${secretRef?.namespace}/${secretRef?.name}`,
    );
    const access = accessTo(cluster, secret);
    const signature = JSON.stringify(access);
    const known = this.connections.get(name);
    if (known?.signature === signature) return known.client;
    this.disconnect(name);
    if (typeof access === 'string') return access;
    const client = new ApiClient(this.caches.client.process, {
      ...access,
      userAgent: `karmada-controller-manager/${karmadaVersion}`,
      qps: 40,
      burst: 60,
      timeoutMs: 32_000,
    });
    this.connections.set(name, { signature, client, informers: new Map() });
    return client;
  }

  /** Watches the copies of one kind in a connected member, unless they are watched already. */
  watch(member: string, resource: Resource, handler: InformerHandler<ApiObject>): void {
    const connection = this.connections.get(member);
    const id = `${resource.plural}.${resource.group}`;
    if (connection === undefined || connection.informers.has(id)) return;
    const informer = new Informer(connection.client, resource, {
      labelSelector: `${managedLabel}=true`,
    });
    connection.informers.set(id, informer);
    informer.on(handler);
    informer.start();
  }

  private disconnect(member: string): void {
    const connection = this.connections.get(member);
    this.connections.delete(member);
    for (const informer of connection?.informers.values() ?? []) informer.stop();
    connection?.client.close();
  }
}
