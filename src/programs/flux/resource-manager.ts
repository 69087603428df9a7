/** Applies a Kustomization's objects server-side, and deletes them. Upstream: github.com/fluxcd/pkg/ssa. */
import type { ApiObject } from '../../api/object.ts';
import { sleep } from '../../host/index.ts';
import { isOk } from '../../k8s/client/index.ts';
import type { Reason } from '../../k8s/client/reason.ts';
import type { ApiRequest, ApiResponse } from '../../k8s/client/wire.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { compactJson } from '../../lib/go/json.ts';
import { type Json, type JsonObject, isObject } from '../../lib/json.ts';
import { type FluxController, ReconcileError, failureOf } from './controller.ts';
import { type InventoryEntry, type Kustomization, kustomizations } from './kinds.ts';

const manager = 'kustomize-controller';
const lastApplied = 'kubectl.kubernetes.io/last-applied-configuration';

interface ServedKind {
  readonly name: string;
  readonly kind: string;
  readonly namespaced: boolean;
}

/** Returns an object's name in messages: `Deployment/default/web`. */
const labelOf = ({ kind, metadata }: ApiObject): string =>
  [kind, metadata.namespace, metadata.name].filter(Boolean).join('/');

function entryOf({
  apiVersion,
  kind,
  metadata: { namespace = '', name },
}: ApiObject): InventoryEntry {
  const [v = '', group = ''] = apiVersion.split('/').toReversed();
  return { id: `${namespace}_${name.replaceAll(':', '__')}_${group}_${kind}`, v };
}

function objectOf({ id, v }: InventoryEntry): ApiObject {
  const [, namespace, name = '', group, kind] = /^([^_]*)_(.*)_([^_]*)_([^_]*)$/.exec(id) ?? [];
  const metadata = { name: name.replaceAll('__', ':'), ...(namespace && { namespace }) };
  return { apiVersion: group ? `${group}/${v}` : v, kind, metadata } as ApiObject;
}

/** Whether a label or an annotation, such as `kustomize.toolkit.fluxcd.io/prune`, is `disabled`. */
const isDisabled = (object: ApiObject | undefined, name: string): boolean =>
  [object?.metadata.labels, object?.metadata.annotations].some(
    (map) => map?.[`${kustomizations.group}/${name}`] === 'disabled',
  );

/** Returns the parts of an object in which a difference counts as drift. */
function contentOf(object: ApiObject): string {
  const { labels = {}, annotations = {} } = object.metadata;
  return compactJson({ ...object, status: null, metadata: { labels, annotations } } as Json);
}

function unionOfFields(a: Json | undefined, b: Json | undefined): JsonObject {
  const fields = new Map(Object.entries(isObject(a) ? a : {}));
  for (const [key, value] of Object.entries(isObject(b) ? b : {}))
    fields.set(key, unionOfFields(fields.get(key), value));
  return Object.fromEntries(fields);
}

/** Returns a patch that takes over the fields that kubectl set, so that the next apply removes them. */
function takeOverPatch({ apiVersion, metadata }: ApiObject): JsonObject | undefined {
  const entries = (metadata.managedFields ?? []) as readonly JsonObject[];
  const isKubectl = (entry: JsonObject) =>
    /^(kubectl|before-first-apply$)/.test(String(entry['manager'])) && !entry['subresource'];
  if (!entries.some(isKubectl)) return undefined;
  const taken = entries.filter((entry) => isKubectl(entry) || entry['manager'] === manager);
  const fieldsV1 = taken.reduce((all, entry) => unionOfFields(all, entry['fieldsV1']), {});
  const own = { manager, operation: 'Apply', apiVersion, fieldsType: 'FieldsV1', fieldsV1 };
  return {
    metadata: {
      resourceVersion: metadata.resourceVersion ?? '',
      managedFields: [own, ...entries.filter((entry) => !taken.includes(entry))],
      ...(metadata.annotations?.[lastApplied] && { annotations: { [lastApplied]: null } }),
    },
  };
}

function dryRunError(object: ApiObject, response: ApiResponse): ReconcileError {
  const reason = isObject(response.body) ? response.body['reason'] : undefined;
  const what =
    response.status === 404 ? 'not found' : `dry-run failed${reason ? ` (${String(reason)})` : ''}`;
  return new ReconcileError(`${labelOf(object)} ${what}: ${failureOf(response)}`);
}

const isDefinition = ({ kind }: ApiObject): boolean => kind === 'CustomResourceDefinition';
const isPrerequisite = (object: ApiObject): boolean =>
  isDefinition(object) || object.kind === 'Namespace';

/** The time that the API server gets to start serving a new kind. */
const newKindDelayMs = 2_000;

/** An object as it is applied, and its API path. */
interface Target {
  readonly path: string;
  readonly object: ApiObject;
}

interface Change extends Target {
  readonly outcome: 'created' | 'configured';
}

/** Makes the changes of one reconciliation. */
export class ResourceManager {
  /** The objects that were applied, whether or not they changed. */
  readonly inventory: InventoryEntry[] = [];
  private readonly controller: FluxController;
  private readonly ownerLabels: Readonly<Record<string, string>>;
  private readonly because: Reason;
  private readonly served = new Map<string, readonly ServedKind[]>();

  constructor(controller: FluxController, { metadata }: Kustomization, revision: string) {
    this.controller = controller;
    this.because = ['{}: {}', `Kustomization ${metadata.name}`, revision];
    this.ownerLabels = {
      [`${kustomizations.group}/name`]: metadata.name,
      [`${kustomizations.group}/namespace`]: metadata.namespace ?? '',
    };
  }

  /** Applies Namespaces and CRDs, and then the rest. Returns a line for each object that changed. */
  *applyAll(objects: readonly ApiObject[]): Coroutine<string[]> {
    const lines: string[] = [];
    const batches = [objects.filter(isPrerequisite), objects.filter((one) => !isPrerequisite(one))];
    for (const batch of batches) {
      const changes = yield* this.planChanges(batch);
      for (const change of changes) {
        yield* this.controller.call(this.applyRequest(change));
        lines.push(`${labelOf(change.object)} ${change.outcome}`);
      }
      if (changes.some(({ object }) => isDefinition(object))) yield* sleep(newKindDelayMs);
    }
    return lines;
  }

  /** Deletes the objects that still have this Kustomization's labels. Returns a line for each. */
  *deleteAll(entries: readonly InventoryEntry[]): Coroutine<string[]> {
    const { controller, because } = this;
    const lines: string[] = [];
    for (const named of entries.map(objectOf).toReversed()) {
      const path = yield* this.pathOf(named);
      const object = (path && (yield* controller.get(path))) as ApiObject | undefined;
      if (path === undefined || object === undefined) continue;
      const isKept =
        Object.entries(this.ownerLabels).some(
          ([key, value]) => object.metadata.labels?.[key] !== value,
        ) ||
        isDisabled(object, 'prune') ||
        isDisabled(object, 'reconcile');
      const body = { propagationPolicy: 'Background' };
      if (!isKept) yield* controller.call({ method: 'DELETE', path, body, because });
      lines.push(`${labelOf(named)} ${isKept ? 'skipped' : 'deleted'}`);
    }
    return lines;
  }

  /** Tries all objects before any is applied, so that an invalid one stops the others. */
  private *planChanges(objects: readonly ApiObject[]): Coroutine<Change[]> {
    const changes: Change[] = [];
    for (const object of objects) {
      const target = yield* this.targetOf(object);
      this.inventory.push(entryOf(target.object));
      const outcome = yield* this.prepare(target);
      if (outcome !== undefined) changes.push({ ...target, outcome });
    }
    return changes;
  }

  private *targetOf(given: ApiObject): Coroutine<Target> {
    const path = yield* this.pathOf(given);
    if (path === undefined)
      throw new ReconcileError(
        `${labelOf(given)} dry-run failed: no matches for kind "${given.kind}" in version "${given.apiVersion}"`,
      );
    const { namespace, ...rest } = given.metadata;
    const metadata = {
      ...rest,
      ...(path.includes(`/namespaces/${namespace}/`) && { namespace }),
      labels: { ...rest.labels, ...this.ownerLabels },
    };
    return { path, object: { ...given, metadata } as ApiObject };
  }

  /** Sends a dry run, and takes over kubectl's fields. Returns the effect of an apply, if it has one. */
  private *prepare(target: Target): Coroutine<Change['outcome'] | undefined> {
    const { controller, because } = this;
    const { path, object } = target;
    const found = yield* controller.client.call({ method: 'GET', path });
    const live = isOk(found) ? (found.body as unknown as ApiObject) : undefined;
    if ([object, live].some((one) => isDisabled(one, 'reconcile'))) return undefined;
    const trial = yield* controller.client.call(this.applyRequest(target, { dryRun: 'All' }));
    if (!isOk(trial)) throw dryRunError(object, trial);
    if (live === undefined) return 'created';
    const body = takeOverPatch(live);
    const headers = { 'content-type': 'application/merge-patch+json' };
    if (body) yield* controller.call({ method: 'PATCH', path, headers, body, because });
    const hasDrifted = contentOf(live) !== contentOf(trial.body as unknown as ApiObject);
    return body || hasDrifted ? 'configured' : undefined;
  }

  private applyRequest({ path, object }: Target, query?: { dryRun: string }): ApiRequest {
    return {
      method: 'PATCH',
      path,
      query: { fieldManager: manager, force: 'true', ...query },
      headers: { 'content-type': 'application/apply-patch+yaml' },
      body: object as unknown as JsonObject,
      because: this.because,
    };
  }

  /** Returns an object's API path, or undefined if the server does not have its kind. */
  private *pathOf(object: ApiObject): Coroutine<string | undefined> {
    const { apiVersion, kind, metadata } = object;
    const root = `/${apiVersion.includes('/') ? 'apis' : 'api'}/${apiVersion}`;
    if (!this.served.has(root)) {
      const list = (yield* this.controller.get(root)) as { resources?: ServedKind[] } | undefined;
      this.served.set(root, list?.resources ?? []);
    }
    const served = this.served
      .get(root)
      ?.find((one) => one.kind === kind && !one.name.includes('/'));
    if (served === undefined) return undefined;
    if (served.namespaced && !metadata.namespace)
      throw new ReconcileError(
        `${labelOf(object)} namespace not specified: the server could not find the requested resource`,
      );
    const namespace = served.namespaced ? `/namespaces/${metadata.namespace}` : '';
    return `${root}${namespace}/${served.name}/${String(metadata.name).replaceAll('/', '%2F')}`;
  }
}
