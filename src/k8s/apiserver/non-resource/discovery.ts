/**
 * API discovery, as separate documents or in aggregated form. Follows apiserver
 * pkg/endpoints/discovery (legacy.go, group.go, version.go, aggregated/).
 */
import { type Kind, apiVersionOf } from '../../../api/kind.ts';
import { compareVersions } from '../../../api/crd/versions.ts';
import type { Json, JsonObject } from '../../../lib/json.ts';
import type { ApiResponse } from '../../client/wire.ts';
import { aggregatedApiResources, aggregatedVersions, backendUnavailable } from '../aggregation.ts';
import { type RequestContext, header, emptyMetadata } from '../request-context.ts';
import { base64Letters } from '../../../lib/formats/base64.ts';
import { fnv32a } from '../../../api/names.ts';
import { groupOrder, subresourceInfo, virtualResources } from './discovery-data.ts';

/** A resource or subresource, as discovery lists it. */
export interface DiscoveredResource {
  readonly name: string;
  readonly singular: string;
  readonly namespaced: boolean;
  readonly kind: string;
  readonly group: string;
  readonly version: string;
  readonly verbs: readonly string[];
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
}

export function discovery(context: RequestContext): ApiResponse | undefined {
  const parts = context.request.path.split('/').filter(Boolean);
  const [root, a, b] = parts;
  if (root !== 'api' && root !== 'apis') return undefined;
  if (parts.length === 1) {
    const version = aggregatedVersion(context);
    if (version !== undefined) return aggregated(context, root, version);
    return json(
      root === 'api'
        ? legacy(context)
        : { kind: 'APIGroupList', apiVersion: 'v1', groups: groups(context) },
    );
  }
  if (root === 'api')
    return parts.length === 2 && a === 'v1' ? resourceList(context, '', 'v1') : undefined;
  if (parts.length === 2) {
    const group = groups(context).find(({ name }) => name === a);
    return group === undefined ? undefined : json({ kind: 'APIGroup', apiVersion: 'v1', ...group });
  }
  return parts.length === 3 ? resourceList(context, a as string, b as string) : undefined;
}

const json = (body: Json): ApiResponse => ({
  status: 200,
  headers: { 'content-type': 'application/json' },
  body,
});

const legacy = ({ server }: RequestContext): JsonObject => ({
  kind: 'APIVersions',
  versions: ['v1'],
  serverAddressByClientCIDRs: [
    {
      clientCIDR: '0.0.0.0/0',
      serverAddress: `${server.options.advertiseAddress}:${server.options.securePort}`,
    },
  ],
});

interface GroupVersions {
  readonly name: string;
  readonly versions: readonly string[];
}

/** Returns all groups with their versions, in order of priority. */
function groupVersions({ server }: RequestContext): readonly GroupVersions[] {
  const found = new Map<string, string[]>();
  for (const { group, version } of [
    ...server.registry.all.map(({ kind }) => kind),
    ...virtualResources,
    ...aggregatedVersions(server),
  ]) {
    if (group === '') continue;
    const versions = found.get(group);
    if (versions === undefined) found.set(group, [version]);
    else if (!versions.includes(version)) versions.push(version);
  }
  const rank = (name: string) => {
    const index = groupOrder.indexOf(name);
    return index < 0 ? groupOrder.length : index;
  };
  return [...found]
    .map(([name, versions]) => ({ name, versions: versions.sort(compareVersions) }))
    .sort((one, other) => rank(one.name) - rank(other.name) || byText(one.name, other.name));
}

const byText = (one: string, other: string): number => (one < other ? -1 : one > other ? 1 : 0);

const groups = (context: RequestContext) =>
  groupVersions(context).map(({ name, versions }) => {
    const list = versions.map((version) => ({ groupVersion: `${name}/${version}`, version }));
    return { name, versions: list, preferredVersion: list[0] as JsonObject };
  });

/** Returns the resources and subresources of one group version, sorted by name. */
function resourcesOf(
  { server }: RequestContext,
  group: string,
  version: string,
): readonly DiscoveredResource[] {
  const stored = server.registry.all
    .map(({ kind }) => kind)
    .filter((kind) => kind.group === group && kind.version === version)
    .flatMap(describeKind);
  const virtual = virtualResources.filter((one) => one.group === group && one.version === version);
  const foreign = aggregatedApiResources(server).filter(
    (one) => one.group === group && one.version === version,
  );
  return [...stored, ...virtual, ...foreign].sort((a, b) => (a.name < b.name ? -1 : 1));
}

function describeKind(kind: Kind): readonly DiscoveredResource[] {
  const { plural, singular, namespaced, verbs, shortNames, categories, group, version } = kind;
  const own: DiscoveredResource = {
    name: plural,
    singular,
    namespaced,
    kind: kind.kind,
    group,
    version,
    verbs: kind.custom?.listedVerbs ?? verbs,
    shortNames,
    categories,
  };
  const parts = kind.subresources.map((name): DiscoveredResource => ({
    ...own,
    name: `${plural}/${name}`,
    singular: '',
    shortNames: [],
    categories: [],
    ...subresourceInfo(name, kind),
  }));
  return [own, ...parts];
}

function resourceList(
  context: RequestContext,
  group: string,
  version: string,
): ApiResponse | undefined {
  const all = resourcesOf(context, group, version);
  if (all.length === 0) return isStale(context, group, version) ? backendUnavailable : undefined;
  const groupVersion = apiVersionOf({ group, version });
  const resources = all.map((one) => ({
    name: one.name,
    singularName: one.singular,
    namespaced: one.namespaced,
    ...(one.group === group && one.version === version
      ? {}
      : { group: one.group, version: one.version }),
    kind: one.kind,
    verbs: one.verbs,
    ...(one.shortNames.length === 0 ? {} : { shortNames: one.shortNames }),
    ...(one.categories.length === 0 ? {} : { categories: one.categories }),
    ...(one.name.includes('/') || !one.verbs.includes('list')
      ? {}
      : { storageVersionHash: storageHash(one) }),
  }));
  return json({
    kind: 'APIResourceList',
    ...(group === '' ? {} : { apiVersion: 'v1' }),
    groupVersion,
    resources,
  });
}

/** Whether an aggregated group version is unavailable, so that discovery is incomplete. */
const isStale = ({ server }: RequestContext, group: string, version: string): boolean =>
  aggregatedVersions(server).some(
    (one) => one.group === group && one.version === version && !one.isAvailable,
  );

/** Returns eight bytes in base64. Upstream takes them from a SHA-256 of group, version and kind. */
function storageHash({ group, version, kind }: DiscoveredResource): string {
  let text = '';
  for (let i = 0; i < 11; i++)
    text += base64Letters[fnv32a(`${group}/${version}/${kind}/${i}`) % 64];
  return `${text}=`;
}

/** Returns the first aggregated discovery version that the Accept header asks for. */
function aggregatedVersion(context: RequestContext): 'v2' | 'v2beta1' | undefined {
  for (const type of header(context, 'accept').split(',')) {
    if (!type.includes('g=apidiscovery.k8s.io') || !type.includes('as=APIGroupDiscoveryList'))
      continue;
    if (/;\s*v=v2beta1(;|$)/.test(type.trim())) return 'v2beta1';
    if (/;\s*v=v2(;|$)/.test(type.trim())) return 'v2';
  }
  return undefined;
}

function aggregated(context: RequestContext, root: string, version: 'v2' | 'v2beta1'): ApiResponse {
  const list = root === 'api' ? [{ name: '', versions: ['v1'] }] : groupVersions(context);
  const items = list.map(({ name, versions }) => ({
    metadata: name === '' ? emptyMetadata(context) : { name, ...emptyMetadata(context) },
    versions: versions.map((one) => ({
      version: one,
      resources: aggregatedResources(resourcesOf(context, name, one)),
      freshness: isStale(context, name, one) ? 'Stale' : 'Current',
    })),
  }));
  return {
    status: 200,
    headers: {
      'content-type': `application/json;g=apidiscovery.k8s.io;v=${version};as=APIGroupDiscoveryList`,
      vary: 'Accept',
    },
    body: {
      kind: 'APIGroupDiscoveryList',
      apiVersion: `apidiscovery.k8s.io/${version}`,
      metadata: {},
      items,
    },
  };
}

function aggregatedResources(all: readonly DiscoveredResource[]): JsonObject[] {
  return all
    .filter(({ name }) => !name.includes('/'))
    .map((one) => {
      const parts = all
        .filter(({ name }) => name.startsWith(`${one.name}/`))
        .map((part) => ({
          subresource: part.name.slice(one.name.length + 1),
          responseKind: kindOf(part),
          verbs: part.verbs,
        }));
      return {
        resource: one.name,
        responseKind: kindOf(one),
        scope: one.namespaced ? 'Namespaced' : 'Cluster',
        singularResource: one.singular,
        verbs: one.verbs,
        ...(one.shortNames.length === 0 ? {} : { shortNames: one.shortNames }),
        ...(one.categories.length === 0 ? {} : { categories: one.categories }),
        ...(parts.length === 0 ? {} : { subresources: parts }),
      };
    });
}

const kindOf = ({ group, version, kind }: DiscoveredResource): JsonObject => ({
  group,
  version,
  kind,
});
