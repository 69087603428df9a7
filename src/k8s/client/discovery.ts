/**
 * API discovery: fetches the served resources once, group by group. Upstream: client-go/discovery.
 */
import type { JsonObject } from '../../lib/json.ts';
import type { ApiClient } from './api-client.ts';
import { isOk } from './network-failure.ts';
import type { KindName, Resource } from './resources.ts';

/** A resource and the verbs that it supports. */
export interface ServedResource extends Resource {
  readonly verbs: readonly string[];
}

interface ResourceList {
  readonly groupVersion: string;
  readonly resources?: readonly {
    readonly name: string;
    readonly kind: string;
    readonly namespaced: boolean;
    readonly verbs: readonly string[];
  }[];
}
interface GroupList {
  readonly groups?: readonly { readonly preferredVersion?: { readonly groupVersion?: string } }[];
}

/** The Accept header of aggregated discovery. */
export const discoveryAccept = ['v2', 'v2beta1']
  .map((v) => `application/json;g=apidiscovery.k8s.io;v=${v};as=APIGroupDiscoveryList`)
  .concat('application/json')
  .join(',');

interface DiscoveredFreshness {
  readonly metadata?: { readonly name?: string };
  readonly versions?: readonly { readonly version: string; readonly freshness?: string }[];
}

/** Returns the group versions in an `APIGroupDiscoveryList` whose servers do not respond. */
export function staleVersions(list: JsonObject): readonly string[] {
  const groups = (list['items'] ?? []) as unknown as readonly DiscoveredFreshness[];
  return groups
    .flatMap(({ metadata, versions = [] }) =>
      versions
        .filter(({ freshness }) => freshness === 'Stale')
        .map(({ version }) => `${metadata?.name ?? ''}/${version}`),
    )
    .sort();
}

/** client-go's ErrGroupDiscoveryFailed. */
export const incompleteDiscovery = (stale: readonly string[]): string =>
  'unable to retrieve the complete list of server APIs: ' +
  stale.map((one) => `${one}: stale GroupVersion discovery: ${one}`).join(', ');

/** Fetches all preferred resources (no subresources). Retries every second until it succeeds. */
export function discover(
  client: ApiClient,
  found: (resources: readonly ServedResource[]) => void,
): void {
  new Discovery(client, found).start();
}

/** Repeats discovery after each upgrade of the API server. Real controllers poll for new kinds. */
export const rediscover: typeof discover = (client, found) =>
  client.onServerRelease(() => discover(client, found));

class Discovery {
  private readonly client: ApiClient;
  private readonly found: (resources: readonly ServedResource[]) => void;
  private readonly address: number;
  private readonly lists = new Map<string, readonly ServedResource[]>();
  private waiting = 0;

  constructor(client: ApiClient, found: (resources: readonly ServedResource[]) => void) {
    this.client = client;
    this.found = found;
    const { process } = client;
    this.address = process.site.register(this);
    process.onExit(() => process.site.unregister(this.address));
  }

  start(): void {
    this.client.request({ method: 'GET', path: '/apis' }, (response) => {
      if (!isOk(response)) return this.retryLater();
      const { groups = [] } = response.body as unknown as GroupList;
      const versions = groups.flatMap(
        ({ preferredVersion }) => preferredVersion?.groupVersion ?? [],
      );
      const paths = ['/api/v1', ...versions.map((version) => `/apis/${version}`)];
      this.waiting = paths.length;
      for (const path of paths) this.list(path);
    });
  }

  /** Called by the kernel only: time to try again. */
  receive(): void {
    this.start();
  }

  private retryLater(): void {
    this.client.process.site.after(1_000, this.address, {});
  }

  private list(path: string): void {
    this.client.request({ method: 'GET', path }, (response) => {
      if (isOk(response))
        this.lists.set(path, resourcesOf(response.body as unknown as ResourceList));
      this.waiting -= 1;
      if (this.waiting > 0) return;
      const ordered = [...this.lists].sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
      this.client.process.site.unregister(this.address);
      this.found(ordered.flatMap(([, list]) => list));
    });
  }
}

function resourcesOf({ groupVersion, resources = [] }: ResourceList): readonly ServedResource[] {
  const slash = groupVersion.indexOf('/');
  const group = slash < 0 ? '' : groupVersion.slice(0, slash);
  const version = groupVersion.slice(slash + 1);
  return resources
    .filter(({ name }) => !name.includes('/'))
    .map(({ name, kind, namespaced, verbs }) => ({
      group,
      version,
      kind,
      plural: name,
      namespaced,
      verbs,
    }));
}

/** Whether all of these kinds are served. */
export const servesAll = (served: readonly ServedResource[], kinds: readonly KindName[]): boolean =>
  kinds.every((kind) => served.some((resource) => resource.kind === kind));
