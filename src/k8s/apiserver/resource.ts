/**
 * One kind as the API server serves it: its definition, its etcd prefix and its watch cache.
 * Upstream's equivalent is a registry store (apiserver pkg/registry/generic/registry/store.go).
 */
import { type Kind, apiVersionOf } from '../../api/kind.ts';
import { type Schema, schemaOf } from '../../api/schema.ts';
import { prefixEnd } from '../etcd/index.ts';
import type { Cacher } from './cacher.ts';
import { NodePods } from './node-pods.ts';
import { EntryReader } from './stored.ts';

export class Resource {
  readonly kind: Kind;
  readonly apiVersion: string;
  /** The key prefix, such as `/registry/pods/`. */
  readonly prefix: string;
  readonly prefixEnd: string;
  /** The resource that stores its objects: itself, or the one that serves the stored version. */
  store: Resource = this;
  cache!: Cacher;
  /** The schema of its objects in the API server's release. */
  readonly schema: Schema;
  /** For a custom resource, converts stored objects to this version. */
  readonly reader: EntryReader | undefined;

  constructor(kind: Kind, release?: string) {
    this.kind = kind;
    this.apiVersion = apiVersionOf(kind);
    this.prefix = `/registry/${directoryOf(kind)}/`;
    this.prefixEnd = prefixEnd(this.prefix);
    this.schema = kind.custom?.schema ?? schemaOf(kind.schema, release);
    this.reader = kind.custom === undefined ? undefined : new EntryReader(kind.custom.read);
  }

  /** Whether it serves another version of the objects that `store` holds. */
  get isAlias(): boolean {
    return this.store !== this;
  }

  get group(): string {
    return this.kind.group;
  }

  get plural(): string {
    return this.kind.plural;
  }

  key(namespace: string, name: string): string {
    return this.kind.namespaced ? `${this.prefix}${namespace}/${name}` : this.prefix + name;
  }

  /** Returns the key prefix of one namespace, or of all if `namespace` is empty. */
  scope(namespace: string): string {
    return namespace === '' ? this.prefix : `${this.prefix}${namespace}/`;
  }
}

/**
 * The etcd directories that differ from the plural for historical reasons (pkg/registry's storage
 * prefixes, kubeapiserver defaults).
 */
const directories: Readonly<Record<string, string>> = {
  services: 'services/specs',
  endpoints: 'services/endpoints',
  nodes: 'minions',
  replicationcontrollers: 'controllers',
  'ingresses.networking.k8s.io': 'ingress',
  'events.events.k8s.io': 'events',
  'customresourcedefinitions.apiextensions.k8s.io':
    'apiextensions.k8s.io/customresourcedefinitions',
  'apiservices.apiregistration.k8s.io': 'apiregistration.k8s.io/apiservices',
};

function directoryOf({ group, plural, custom }: Kind): string {
  if (custom !== undefined) return `${group}/${plural}`;
  return directories[group === '' ? plural : `${plural}.${group}`] ?? plural;
}

/**
 * All served resources, by `group/version/plural`: the built-in ones, and those that
 * CustomResourceDefinitions add and remove.
 */
export class ResourceRegistry {
  all: readonly Resource[];
  readonly builtIn: readonly Resource[];
  readonly nodePods = new NodePods();
  /** Called when the set of custom resources changes. */
  changed: (() => void) | undefined;
  private readonly byPath = new Map<string, Resource>();
  private readonly byPlural = new Map<string, Resource>();
  private readonly customs = new Map<string, readonly Resource[]>();

  constructor(kinds: readonly Kind[], release: string) {
    this.builtIn = kinds.map((kind) => new Resource(kind, release));
    this.all = this.builtIn;
    for (const resource of this.all) {
      const { storedAs } = resource.kind;
      if (storedAs !== undefined) resource.store = this.storeOf(resource, storedAs.apiVersion);
      this.register(resource);
    }
  }

  private register(resource: Resource): void {
    const { group, version, plural } = resource.kind;
    this.byPath.set(`${group}/${version}/${plural}`, resource);
    const name = group === '' ? plural : `${plural}.${group}`;
    if (!this.byPlural.has(name)) this.byPlural.set(name, resource);
  }

  /** Replaces the resources of one definition, and returns the previous ones. */
  replaceCustom(definition: string, resources: readonly Resource[]): readonly Resource[] {
    const before = this.customOf(definition);
    for (const { group, plural, kind } of before) {
      this.byPath.delete(`${group}/${kind.version}/${plural}`);
      this.byPlural.delete(`${plural}.${group}`);
    }
    if (resources.length === 0) this.customs.delete(definition);
    else this.customs.set(definition, resources);
    for (const resource of resources) this.register(resource);
    const names = [...this.customs.keys()].sort();
    this.all = [...this.builtIn, ...names.flatMap((name) => this.customOf(name))];
    this.changed?.();
    return before;
  }

  /** Returns the resources of a definition. */
  customOf(definition: string): readonly Resource[] {
    return this.customs.get(definition) ?? [];
  }

  private storeOf(resource: Resource, apiVersion: string): Resource {
    const { kind } = resource.kind;
    const isStore = (one: Resource) => one.kind.kind === kind && one.apiVersion === apiVersion;
    return this.all.find(isStore) ?? resource;
  }

  find(group: string, version: string, plural: string): Resource | undefined {
    return this.at(`${group}/${version}/${plural}`);
  }

  /** Looks up a resource by `group/version/plural`. */
  at(path: string): Resource | undefined {
    return this.byPath.get(path);
  }

  /** Looks up a resource by a name such as `pods` or `deployments.apps`. */
  named(name: string): Resource | undefined {
    return this.byPlural.get(name);
  }
}
