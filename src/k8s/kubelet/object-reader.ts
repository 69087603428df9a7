/**
 * ConfigMaps, Secrets and RuntimeClasses that Pods on this node name: asked for one by one, kept for a while.
 * Upstream: pkg/kubelet/util/manager (watch based by default; here a cache with a time to live, so
 * that a change is seen at the next sync after that time, as upstream's documentation promises, and by
 * a new Pod at once).
 */
import type { ConfigMap, Pod, RuntimeClass, Secret } from '../../api/types.gen.ts';
import { refersTo } from '../../api/kinds/pod/references.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { ApiClient } from '../client/api-client.ts';
import { isOk } from '../client/network-failure.ts';
import { objectPath, resources } from '../client/resources.ts';
import type { ApiResponse } from '../client/wire.ts';
import { wait } from './task.ts';

const keptMs = 60_000;

type Readable = ConfigMap | RuntimeClass | Secret;

/** Every Pod has it, and it stays as it is. */
const rootCertificate = 'kube-root-ca.crt';

interface Kept {
  readonly at: number;
  readonly object: Readable;
}

export class ObjectReader {
  private readonly client: ApiClient | undefined;
  private readonly kept = new Map<string, Kept>();

  constructor(client: ApiClient | undefined) {
    this.client = client;
  }

  /** A Pod has come to this node, or has missed a key: what it names is asked for anew. */
  refreshFor(pod: Pod): void {
    for (const [path, { object }] of this.kept) {
      const { kind, metadata } = object;
      if (kind === 'RuntimeClass' || metadata.name === rootCertificate) continue;
      if (metadata.namespace !== pod.metadata.namespace) continue;
      const resource = kind === 'Secret' ? 'secrets' : 'configmaps';
      if (refersTo(pod, resource, metadata.name)) this.kept.delete(path);
    }
  }

  /** The object; or, as a text, why there is none: `configmap "x" not found`. */
  *configMap(namespace: string, name: string): Coroutine<ConfigMap | string> {
    return (yield* this.read('ConfigMap', namespace, name)) as ConfigMap | string;
  }

  *secret(namespace: string, name: string): Coroutine<Secret | string> {
    return (yield* this.read('Secret', namespace, name)) as Secret | string;
  }

  /** Undefined for a Pod that names none. */
  *runtimeClassOf({ spec }: Pod): Coroutine<RuntimeClass | string | undefined> {
    const { runtimeClassName: name = '' } = spec ?? {};
    if (name === '') return undefined;
    return (yield* this.read('RuntimeClass', '', name)) as RuntimeClass | string;
  }

  private *read(
    kind: 'ConfigMap' | 'RuntimeClass' | 'Secret',
    namespace: string,
    name: string,
  ): Coroutine<Readable | string> {
    const { client } = this;
    if (client === undefined) return 'no API client';
    const path = objectPath(resources[kind], namespace === '' ? name : `${namespace}/${name}`);
    const kept = this.kept.get(path);
    const { now } = client.process.site;
    if (kept !== undefined && now - kept.at < keptMs) return kept.object;
    const response = yield* wait<ApiResponse>((done) =>
      client.request({ method: 'GET', path }, done),
    );
    if (isOk(response)) {
      const object = response.body as unknown as Readable;
      this.kept.set(path, { at: now, object });
      return object;
    }
    // Upstream's cache makes an error of its own, with the kind in the singular.
    if (response.status === 404) {
      this.kept.delete(path);
      const { group } = resources[kind];
      return `${kind.toLowerCase()}${group && `.${group}`} "${name}" not found`;
    }
    // While the API server is away, what is known of it goes on to hold.
    if (kept !== undefined) return kept.object;
    return `failed to sync ${kind.toLowerCase()} cache: timed out waiting for the condition`;
  }
}

/** What a Go client prints of a failed answer. */
export function messageOf({ body }: ApiResponse): string {
  if (typeof body === 'string') return body;
  return String((body as { message?: unknown } | null)?.message ?? 'unknown');
}
