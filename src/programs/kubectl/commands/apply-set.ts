/**
 * `kubectl apply --prune --applyset`. A label marks the members of a set, and a parent object lists
 * their kinds and namespaces. Follows kubectl pkg/cmd/apply/applyset.go and applyset_pruner.go.
 */
import type { Coroutine } from '../../../kernel/index.ts';
import { base64UrlOfBytes } from '../../../lib/formats/base64.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { sha256 } from '../../../lib/hashes/sha256.ts';
import type { Context } from '../context.ts';
import { groupVersion, type Resource, resourceName, resourcePath } from '../discovery.ts';
import { cmdError, isNotFound } from '../errors.ts';
import { listPages } from '../list-pages.ts';
import { dryRunStrategy } from '../printers/output.ts';
import { type Info, itemsOf, metadataOf } from '../targets.ts';
import { pruneObject } from './apply-prune.ts';
import type { ApplyFlags } from './apply.ts';

const idLabel = 'applyset.kubernetes.io/id';
const partOfLabel = 'applyset.kubernetes.io/part-of';
const parentTypeLabel = 'applyset.kubernetes.io/is-parent-type';
const toolingKey = 'applyset.kubernetes.io/tooling';
const kindsKey = 'applyset.kubernetes.io/contains-group-kinds';
const namespacesKey = 'applyset.kubernetes.io/additional-namespaces';

type ParentReference = Pick<Info, 'resource' | 'namespace' | 'name'>;

/** The kinds and namespaces in which a set may have members. */
interface MemberScope {
  readonly resources: readonly Resource[];
  readonly namespaces: readonly string[];
}

export class ApplySet {
  private readonly context: Context;
  private readonly flags: ApplyFlags;
  private readonly parent: ParentReference;
  private readonly id: string;
  /** The scope that the parent had before this command. */
  private previous: MemberScope = { resources: [], namespaces: [] };

  private constructor(context: Context, flags: ApplyFlags, parent: ParentReference) {
    this.context = context;
    this.flags = flags;
    this.parent = parent;
    this.id = idOf(parent);
  }

  /** Returns the set that `--applyset` names, or undefined without that flag. */
  static *fromFlags(context: Context, flags: ApplyFlags): Coroutine<ApplySet | undefined> {
    if (!flags.applyset) return undefined;
    if (!flags.prune) throw cmdError('--applyset requires --prune');
    const parent = yield* resolveParent(context, flags.applyset);
    const conflict = ['all', 'selector', 'prune-allowlist'].find((name) => flags.changed.has(name));
    if (conflict !== undefined) throw cmdError(`--${conflict} is incompatible with --applyset`);
    return new ApplySet(context, flags, parent);
  }

  /**
   * Returns the objects with the set's label. The parent first gets both the old and the new scope,
   * so that no member is forgotten if the command fails.
   */
  *addMembers(infos: readonly Info[]): Coroutine<readonly Info[]> {
    const members = infos.map((info) => ({ ...info, object: withLabel(info.object, this.id) }));
    yield* this.fetchParent();
    const { resources, namespaces } = scopeOf(infos);
    yield* this.updateParent({
      resources: [...this.previous.resources, ...resources],
      namespaces: [...this.previous.namespaces, ...namespaces],
    });
    return members;
  }

  /** Deletes the members that this command did not apply. */
  *prune(applied: readonly Info[]): Coroutine {
    const { context, flags, previous } = this;
    const kept = new Set(applied.map(({ object }) => metadataOf(object).uid));
    const selectors = { labelSelector: `${partOfLabel}=${this.id}`, fieldSelector: '' };
    for (const resource of previous.resources) {
      for (const namespace of resource.isNamespaced ? previous.namespaces : ['']) {
        const pages = yield* listPages(context, { resource, namespace, ...selectors });
        for (const { uid, name } of pages.flatMap(itemsOf).map(metadataOf))
          if (!kept.has(uid)) yield* pruneObject(context, flags, { resource, namespace, name });
      }
    }
    yield* this.updateParent(scopeOf(applied));
  }

  private *fetchParent(): Coroutine {
    const { resource, namespace, name } = this.parent;
    let object: JsonObject;
    try {
      object = yield* this.context.get(resource, namespace, name);
    } catch (error) {
      if (!isNotFound(error)) throw error;
      if (isBuiltInParent(resource)) return;
      throw cmdError('custom resource ApplySet parents cannot be created automatically');
    }
    const reference = `"${resource.plural}.${resource.group}/${name}"`;
    const problem = ownershipProblem(object, this.id);
    if (problem !== undefined) throw cmdError(`ApplySet parent object ${reference} ${problem}`);
    const { [kindsKey]: kinds, [namespacesKey]: others = '' } =
      metadataOf(object).annotations ?? {};
    const parsing = `parsing ApplySet annotation on ${reference}`;
    if (kinds === undefined)
      throw cmdError(
        `${parsing}: kubectl requires the "${kindsKey}" annotation to be set on all ApplySet parent objects`,
      );
    const known = yield* this.context.resources();
    const resources = sortedNames(kinds.split(',')).map((kind) => {
      const found = known.find((one) => groupKindOf(one) === kind);
      if (found !== undefined) return found;
      throw cmdError(
        `${parsing}: could not find mapping for kind in "${kindsKey}" annotation: no matches for kind "${kind}"`,
      );
    });
    this.previous = { resources, namespaces: sortedNames([namespace, ...others.split(',')]) };
  }

  private *updateParent({ resources, namespaces }: MemberScope): Coroutine {
    const { resource, namespace, name } = this.parent;
    const dryRun = dryRunStrategy(this.context, this.flags['dry-run']);
    if (dryRun === 'client') return;
    const annotations = {
      [namespacesKey]: sortedNames(namespaces.filter((one) => one !== namespace)).join(','),
      [kindsKey]: sortedNames(resources.map(groupKindOf)).join(','),
      [toolingKey]: `kubectl/${this.context.release}`,
    };
    yield* this.context.request({
      method: 'PATCH',
      path: resourcePath(resource, namespace, name),
      contentType: 'application/apply-patch+yaml',
      query: {
        dryRun: dryRun === 'server' ? 'All' : undefined,
        fieldManager: 'kubectl-applyset',
        force: 'true',
      },
      body: {
        apiVersion: groupVersion(resource),
        kind: resource.kind,
        metadata: { annotations, labels: { [idLabel]: this.id }, name },
      },
    });
  }
}

const isBuiltInParent = (resource: Resource): boolean =>
  ['secrets', 'configmaps'].includes(resourceName(resource));

const groupKindOf = ({ kind, group }: Resource): string =>
  group === '' ? kind : `${kind}.${group}`;

/** Sorts names, without empty or repeated ones. */
const sortedNames = (names: readonly string[]): string[] =>
  [...new Set(names)].filter((name) => name !== '').toSorted();

const scopeOf = (infos: readonly Info[]): MemberScope => ({
  resources: infos.map(({ resource }) => resource),
  namespaces: infos.flatMap(({ resource, namespace }) => (resource.isNamespaced ? namespace : [])),
});

function idOf({ name, namespace, resource }: ParentReference): string {
  const words = sha256([name, namespace, resource.kind, resource.group].join('.'));
  const bytes = [...words].flatMap((word) => [24, 16, 8, 0].map((bits) => (word >>> bits) & 0xff));
  return `applyset-${base64UrlOfBytes(bytes)}-v1`;
}

/** Parses `[RESOURCE[.GROUP]/]NAME`, and checks that such an object may be a parent. */
function* resolveParent(context: Context, text: string): Coroutine<ParentReference> {
  const slash = text.indexOf('/');
  const name = text.slice(slash + 1);
  if (name === '') throw cmdError(`invalid parent reference "${text}": name cannot be blank`);
  const resource = yield* context.resource(slash < 0 ? 'secrets' : text.slice(0, slash));
  if (resource.isNamespaced && !context.settings.isNamespaceGiven)
    throw cmdError('namespace is required to use namespace-scoped ApplySet');
  if (!isBuiltInParent(resource)) {
    const definitions = yield* context.request({
      path: '/apis/apiextensions.k8s.io/v1/customresourcedefinitions',
      query: { labelSelector: parentTypeLabel },
    });
    const { group, version, plural } = resource;
    if (!itemsOf(definitions).some((one) => metadataOf(one).name === resourceName(resource)))
      throw cmdError(
        `resource "${group}/${version}, Resource=${plural}" is not permitted as an ApplySet parent`,
      );
  }
  return { resource, name, namespace: resource.isNamespaced ? context.namespace : '' };
}

/** Returns why kubectl may not use an existing object as the parent of the set with this ID. */
function ownershipProblem(parent: JsonObject, id: string): string | undefined {
  const { annotations, labels } = metadataOf(parent);
  const tool = annotations?.[toolingKey]?.replace(/\/[^/]*$/, '');
  const found = labels?.[idLabel];
  if (tool === undefined)
    return `already exists and is missing required annotation "${toolingKey}"`;
  if (tool !== 'kubectl')
    return `already exists and is managed by tooling "${tool}" instead of "kubectl"`;
  if (found === undefined) return `exists and does not have required label ${idLabel}`;
  if (found === id) return undefined;
  return `exists and has incorrect value for label "${idLabel}" (got: ${found}, want: ${id})`;
}

function withLabel(object: JsonObject, id: string): JsonObject {
  const { labels } = metadataOf(object);
  if (labels?.[partOfLabel] !== undefined)
    throw cmdError(`ApplySet label "${partOfLabel}" already set in input data`);
  const metadata = {
    ...(object['metadata'] as JsonObject),
    labels: { ...labels, [partOfLabel]: id },
  };
  return { ...object, metadata };
}
