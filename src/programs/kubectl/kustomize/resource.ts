/** The identity of an object in a kustomize build, and its formats in kustomize's messages. */
import { kinds } from '../../../api/kinds/index.ts';
import { apiVersionOf } from '../../../api/kind.ts';
import { type Json, type JsonObject } from '../../../lib/json.ts';
import { asMap, asText } from './values.ts';

/** Group, version and kind; in a selector `''` matches all. */
export interface Gvk {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}

/** The current or a previous identity of an object. */
export interface ResId extends Gvk {
  readonly name: string;
  /** As written; `''` is the default namespace, for namespaced kinds. */
  readonly namespace: string;
  readonly isClusterScoped: boolean;
}

const noNamespace = '_non_namespaceable_';
const clusterScoped = new Set(
  kinds.filter(({ namespaced }) => !namespaced).map((kind) => `${apiVersionOf(kind)}/${kind.kind}`),
);

/** Returns the value with the keys of every map sorted. */
export function sortKeysDeep(value: Json): Json {
  if (Array.isArray(value)) return (value as readonly Json[]).map(sortKeysDeep);
  if (value === null || typeof value !== 'object') return value;
  const map = value as JsonObject;
  return Object.fromEntries(
    Object.keys(map)
      .sort()
      .map((key) => [key, sortKeysDeep(map[key] ?? null)]),
  );
}

/** Returns an id's namespace, with defaults applied. */
export function effectiveNamespace({ namespace, isClusterScoped }: ResId): string {
  if (isClusterScoped) return noNamespace;
  return namespace === '' ? 'default' : namespace;
}

export const isSameNamespace = (a: ResId, b: ResId): boolean =>
  effectiveNamespace(a) === effectiveNamespace(b);

export const isSameId = (a: ResId, b: ResId): boolean =>
  isSameNamespace(a, b) && a.name === b.name && isSameGvk(a, b);

export const isSameGvk = (a: Gvk, b: Gvk): boolean =>
  a.group === b.group && a.version === b.version && a.kind === b.kind;

/** Whether `gvk` matches all non-empty fields of a selector. */
export const isSelected = (gvk: Gvk, selector: Partial<Gvk>): boolean =>
  (['group', 'version', 'kind'] as const).every(
    (key) => !selector[key] || selector[key] === gvk[key],
  );

const part = (text: string, missing: string): string => (text === '' ? `[${missing}]` : text);

/** `Deployment.v1.apps`. */
export const gvkText = ({ group, version, kind }: Gvk): string =>
  `${part(kind, 'noKind')}.${part(version, 'noVer')}.${part(group, 'noGrp')}`;

/** `Deployment.v1.apps/web.default`. */
export const idText = (id: Omit<ResId, 'isClusterScoped'>): string =>
  `${gvkText(id)}/${part(id.name, 'noName')}.${part(id.namespace, 'noNs')}`;

/** Formats an id as Go's `%#v` does. */
export const goId = ({ group, version, kind, name, namespace, isClusterScoped }: ResId): string =>
  `resid.ResId{Gvk:resid.Gvk{Group:"${group}", Version:"${version}", Kind:"${kind}", ` +
  `isClusterScoped:${isClusterScoped}}, Name:"${name}", Namespace:"${namespace}"}`;

export function idOf(object: JsonObject): ResId {
  const { name, namespace } = asMap(object['metadata']);
  const apiVersion = asText(object['apiVersion']);
  const kind = asText(object['kind']);
  const [version = '', group = ''] = apiVersion.split('/').reverse();
  const isClusterScoped = clusterScoped.has(`${apiVersion}/${kind}`);
  return {
    group,
    version,
    kind,
    name: asText(name),
    namespace: asText(namespace),
    isClusterScoped,
  };
}
