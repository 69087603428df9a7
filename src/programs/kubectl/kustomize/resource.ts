/**
 * An object in a kustomize build, with its previous names, which references may still use. Follows
 * kustomize api/resource/resource.go and kyaml/resid.
 */
import { kinds } from '../../../api/kinds/index.ts';
import { apiVersionOf } from '../../../api/kind.ts';
import { type Json, type JsonObject, isObject } from '../../../lib/json.ts';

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

export type Behavior = 'create' | 'replace' | 'merge';

const noNamespace = '_non_namespaceable_';
const clusterScoped = new Set(
  kinds.filter(({ namespaced }) => !namespaced).map((kind) => `${apiVersionOf(kind)}/${kind.kind}`),
);

export class Resource {
  object: JsonObject;
  /** The previous identities, oldest first. */
  previous: readonly {
    readonly name: string;
    readonly namespace: string;
    readonly kind: string;
  }[] = [];
  prefixes: readonly string[] = [];
  suffixes: readonly string[] = [];
  /** For a generated object: how it combines with an existing one. */
  behavior: Behavior = 'create';
  needsHash = false;
  allowsNameChange = false;
  allowsKindChange = false;
  /** The vars that take their value from it. */
  vars: readonly string[] = [];
  /** The object's origin, for `buildMetadata: [originAnnotations]`. */
  origin: string | undefined;

  constructor(object: JsonObject) {
    this.object = object;
  }

  copy(): Resource {
    return Object.assign(new Resource(this.object), this);
  }

  get kind(): string {
    return textOf(this.object['kind']);
  }

  get gvk(): Gvk {
    const [version = '', group = ''] = textOf(this.object['apiVersion']).split('/').reverse();
    return { group, version, kind: this.kind };
  }

  get metadata(): JsonObject {
    return mapOf(this.object['metadata']);
  }

  get name(): string {
    return textOf(this.metadata['name']);
  }

  get namespace(): string {
    return textOf(this.metadata['namespace']);
  }

  get labels(): Readonly<Record<string, string>> {
    return mapOf(this.metadata['labels']) as Readonly<Record<string, string>>;
  }

  get annotations(): Readonly<Record<string, string>> {
    return mapOf(this.metadata['annotations']) as Readonly<Record<string, string>>;
  }

  get id(): ResId {
    const isClusterScoped = clusterScoped.has(`${textOf(this.object['apiVersion'])}/${this.kind}`);
    return { ...this.gvk, name: this.name, namespace: this.namespace, isClusterScoped };
  }

  get previousIds(): readonly ResId[] {
    const { group, version } = this.gvk;
    return this.previous.map((one) => ({ group, version, ...one, isClusterScoped: false }));
  }

  /** The identity before any transformation. */
  get originalId(): ResId {
    return this.previousIds[0] ?? this.id;
  }

  get allIds(): readonly ResId[] {
    return [...this.previousIds, this.id];
  }

  /** Records the current identity, before it changes. */
  storePreviousId(): void {
    const { id } = this;
    this.previous = [
      ...this.previous,
      { name: id.name, namespace: effectiveNamespace(id), kind: id.kind },
    ];
  }

  /** Sets fields of the metadata; `undefined` removes one. */
  setMetadata(change: Readonly<Record<string, Json | undefined>>): void {
    const metadata: Record<string, Json> = {};
    for (const [key, value] of Object.entries({ ...this.metadata, ...change })) {
      if (value !== undefined) metadata[key] = value;
    }
    this.object = { ...this.object, metadata };
  }

  /** Takes over the name, namespace, labels, annotations and previous identities of `old`. */
  inherit(old: Resource): void {
    const { metadata } = old;
    const merge = (key: string, ours: JsonObject) => {
      const merged = { ...mapOf(metadata[key]), ...ours };
      return Object.keys(merged).length === 0 ? undefined : merged;
    };
    this.setMetadata({
      labels: merge('labels', this.labels),
      annotations: merge('annotations', this.annotations),
      name: old.name,
      namespace: old.namespace === '' ? undefined : old.namespace,
    });
    this.needsHash &&= old.needsHash;
    const { previous, prefixes, suffixes, behavior, vars, origin } = old;
    Object.assign(this, { previous, prefixes, suffixes, behavior, vars });
    this.origin = origin ?? this.origin;
  }

  /** The object as JSON for error messages, with its previous identities. */
  get errorJson(): string {
    const notes =
      this.previous.length === 0
        ? {}
        : Object.fromEntries(
            (['kind', 'name', 'namespace'] as const).map((key) => [
              `internal.config.kubernetes.io/previous${key[0]?.toUpperCase() ?? ''}${key.slice(1)}s`,
              this.previous.map((one) => one[key]).join(','),
            ]),
          );
    const annotations = { ...this.annotations, ...notes };
    const { apiVersion, kind, ...rest } = this.object;
    const { annotations: _, ...metadata } = this.metadata;
    return JSON.stringify(
      sortKeysDeep({
        apiVersion: apiVersion ?? null,
        kind: kind ?? null,
        ...rest,
        metadata: Object.keys(annotations).length === 0 ? metadata : { ...metadata, annotations },
      }),
    );
  }
}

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

const textOf = (value: Json | undefined): string => (typeof value === 'string' ? value : '');
const mapOf = (value: Json | undefined): JsonObject => (isObject(value) ? value : {});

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
