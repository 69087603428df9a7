/** Chart.yaml and Chart.lock. Follows Helm's pkg/chart/v2/metadata.go and dependency.go. */
import { goQuote } from '../../../lib/go/text.ts';
import { type Json, type JsonObject, isList, isObject } from '../../../lib/json.ts';
import { ChartError } from './chart.ts';
import { parseVersion } from '../../../lib/formats/semver.ts';
import { type Shape, type StructShape, unmarshalYaml } from './unmarshal.ts';

export interface Maintainer {
  readonly name?: string;
  readonly email?: string;
  readonly url?: string;
}

export interface Dependency {
  readonly name: string;
  readonly version?: string;
  readonly repository: string;
  readonly condition?: string;
  readonly tags?: readonly string[];
  readonly enabled?: boolean;
  readonly 'import-values'?: readonly Json[];
  readonly alias?: string;
}

/** The content of Chart.yaml, as Helm writes it to JSON: empty fields are left out. */
export interface ChartMetadata {
  readonly name: string;
  readonly home?: string;
  readonly sources?: readonly string[];
  readonly version: string;
  readonly description?: string;
  readonly keywords?: readonly string[];
  readonly maintainers?: readonly Maintainer[];
  readonly icon?: string;
  readonly apiVersion: string;
  readonly condition?: string;
  readonly tags?: string;
  readonly appVersion?: string;
  readonly deprecated?: boolean;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly kubeVersion?: string;
  readonly dependencies?: readonly Dependency[];
  readonly type?: string;
}

export interface ChartLock {
  readonly generated: string;
  readonly digest: string;
  readonly dependencies: readonly Dependency[];
}

const strings: Shape = { type: '[]string', items: 'string' };

const dependencies: Shape = {
  type: '[]*v2.Dependency',
  items: {
    type: 'v2.Dependency',
    fields: {
      name: 'string',
      version: 'string',
      repository: 'string',
      condition: 'string',
      tags: strings,
      enabled: 'bool',
      'import-values': { type: '[]interface {}', items: 'any' },
      alias: 'string',
    },
  },
};

export const metadataShape: StructShape = {
  type: 'v2.Metadata',
  fields: {
    name: 'string',
    home: 'string',
    sources: strings,
    version: 'string',
    description: 'string',
    keywords: strings,
    maintainers: {
      type: '[]*v2.Maintainer',
      items: { type: 'v2.Maintainer', fields: { name: 'string', email: 'string', url: 'string' } },
    },
    icon: 'string',
    apiVersion: 'string',
    condition: 'string',
    tags: 'string',
    appVersion: 'string',
    deprecated: 'bool',
    annotations: 'strings',
    kubeVersion: 'string',
    dependencies,
    type: 'string',
  },
};

const lockShape: StructShape = {
  type: 'v2.Lock',
  fields: { generated: 'string', digest: 'string', dependencies },
};

/** Turns white space into blanks and drops other unprintable characters, also in lists and maps. */
function sanitize(value: Json): Json {
  if (typeof value === 'string')
    return value.replace(/\p{White_Space}/gu, ' ').replace(/\p{C}/gu, '');
  if (isList(value)) return value.map(sanitize);
  if (!isObject(value)) return value;
  const isRaw = (key: string) => key === 'annotations' || key === 'import-values';
  const isEmpty = (item: Json) => !item || (typeof item === 'object' && !Object.keys(item).length);
  return Object.fromEntries(
    Object.entries(value as Record<string, Json>)
      .filter(([, item]) => !isEmpty(item))
      .map(([key, item]) => [key, isRaw(key) ? item : sanitize(item)]),
  );
}

/** Adds the two fields that Helm writes even if they are empty. */
function completeDependencies(holder: JsonObject): JsonObject {
  const list = holder['dependencies'];
  if (!isList(list)) return holder;
  const complete = (item: Json) =>
    isObject(item)
      ? { ...item, name: item['name'] ?? '', repository: item['repository'] ?? '' }
      : item;
  return { ...holder, dependencies: list.map(complete) };
}

/** Parses Chart.yaml without validating it: its name, version and apiVersion may be empty. */
export function parseMetadata(text: string): ChartMetadata {
  const json = completeDependencies(
    sanitize(unmarshalYaml(text, metadataShape) ?? {}) as JsonObject,
  );
  const { name = '', version = '', apiVersion = '' } = json;
  return { ...json, name, version, apiVersion } as ChartMetadata;
}

export const parseLock = (text: string): ChartLock =>
  ({
    generated: '0001-01-01T00:00:00Z',
    digest: '',
    dependencies: [],
    ...completeDependencies((unmarshalYaml(text, lockShape) ?? {}) as JsonObject),
  }) as ChartLock;

/** Throws a ChartError for the first problem. */
export function validateMetadata(metadata: ChartMetadata): void {
  const problem = metadataProblem(metadata) ?? dependenciesProblem(metadata.dependencies ?? []);
  if (problem !== undefined) throw new ChartError(`validation: ${problem}`);
}

function metadataProblem({ name, version, type, maintainers }: ChartMetadata): string | undefined {
  if (name === '') return 'chart.metadata.name is required';
  if (name === '.' || name === '..') return `chart.metadata.name ${goQuote(name)} is not allowed`;
  if (name.includes('/')) return `chart.metadata.name ${goQuote(name)} is invalid`;
  if (version === '') return 'chart.metadata.version is required';
  if (parseVersion(version) === undefined)
    return `chart.metadata.version ${goQuote(version)} is invalid`;
  if (type !== undefined && type !== 'application' && type !== 'library')
    return 'chart.metadata.type must be application or library';
  return maintainers?.some((each) => each === null)
    ? 'maintainers must not contain empty or null nodes'
    : undefined;
}

function dependenciesProblem(list: readonly (Dependency | null)[]): string | undefined {
  const seen = new Set<string>();
  for (const dependency of list) {
    if (dependency === null) return 'dependencies must not contain empty or null nodes';
    const { name, alias } = dependency;
    if (alias !== undefined && !/^[\w-]+$/.test(alias))
      return `dependency ${goQuote(name)} has disallowed characters in the alias`;
    const key = alias ?? name;
    if (seen.has(key)) return `more than one dependency with name or alias ${goQuote(key)}`;
    seen.add(key);
  }
  return undefined;
}
