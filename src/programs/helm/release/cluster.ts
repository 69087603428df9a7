/** Creates, updates and deletes the objects of a manifest. */
import { createMergePatch } from '../../../api/patch/merge-patch.ts';
import { strategicDiff } from '../../../api/patch/strategic-diff.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { migrateToServerSideApply } from '../../kubectl/commands/apply-migrate.ts';
import type { Context } from '../../kubectl/context.ts';
import { type Resource, resourceOfKind, resourcePath } from '../../kubectl/discovery.ts';
import { ConnectionError, isConflict, isNotFound } from '../../kubectl/errors.ts';
import { decodeDocuments } from '../../kubectl/manifest/decode.ts';
import { type Info, metadataOf } from '../../kubectl/targets.ts';
import { definitionOf, patchType } from '../../kubectl/three-way.ts';
import type { HelmContext } from '../context.ts';
import { HelmError, messageOf, prefixErrors, wrapError } from '../errors.ts';
import { ReleaseStorage } from './storage.ts';

/** How objects are written. */
export interface ApplyOptions {
  readonly isServerSide: boolean;
  readonly forcesConflicts?: boolean;
  readonly forcesReplace?: boolean;
  /** Whether server-side apply takes over the fields that Helm wrote without it. */
  readonly migratesFields?: boolean;
}

const fieldManager = 'helm';

const pathOf = ({ resource, namespace, name }: Info): string =>
  resourcePath(resource, namespace, name);

export const isSameObject = (a: Info, b: Info): boolean =>
  a.name === b.name &&
  a.namespace === b.namespace &&
  a.resource.kind === b.resource.kind &&
  a.resource.group === b.resource.group;

/** Whether an object has `helm.sh/resource-policy: keep`. */
export const isKept = (object: JsonObject): boolean =>
  String(metadataOf(object).annotations?.['helm.sh/resource-policy']).trim().toLowerCase() ===
  'keep';

/** Checks that the API server answers, and returns the cluster. */
export function* connect(helm: HelmContext): Coroutine<Cluster> {
  try {
    return new Cluster(helm, yield* helm.kube.request({ path: '/version' }));
  } catch (error) {
    if (error instanceof HelmError) throw error;
    if (!(error instanceof ConnectionError))
      throw wrapError('kubernetes cluster unreachable', error);
    const { settings, connection } = helm.kube;
    const why =
      error.reason === 'refused'
        ? `dial tcp ${connection.host.replace('localhost', '127.0.0.1')}: connect: connection refused`
        : error.message.replace('Unable to connect to the server: ', '');
    throw new HelmError(`kubernetes cluster unreachable: Get "${settings.server}/version": ${why}`);
  }
}

export class Cluster {
  readonly helm: HelmContext;
  readonly kube: Context;
  readonly releases: ReleaseStorage;
  /** The response to `/version`. */
  readonly version: JsonObject;
  private discovered: readonly Resource[] | undefined;

  constructor(helm: HelmContext, version: JsonObject) {
    this.helm = helm;
    this.kube = helm.kube;
    this.releases = new ReleaseStorage(helm);
    this.version = version;
  }

  *resources(): Coroutine<readonly Resource[]> {
    return (this.discovered ??= yield* this.kube.discover());
  }

  /** Makes the next request run discovery again, which finds new custom resources. */
  forgetResources(): void {
    this.discovered = undefined;
  }

  /** Parses a manifest, and finds each object's resource. @param failure an error's prefix. */
  *build(manifest: string | undefined, failure: string): Coroutine<Info[]> {
    const { objects, error } = decodeDocuments(manifest ?? '', '', true);
    const problems = error ? [messageOf(error).replace(/; if you choose to .*$/, '')] : [];
    const infos: Info[] = [];
    for (const object of objects) {
      const { name = '', namespace = '' } = metadataOf(object);
      const [apiVersion, kind] = [String(object['apiVersion']), String(object['kind'])];
      const resource = resourceOfKind(yield* this.resources(), apiVersion, kind);
      if (resource === undefined) {
        problems.push(
          `resource mapping not found for name: "${name}" namespace: "${namespace}" from "": ` +
            `no matches for kind "${kind}" in version "${apiVersion}"\nensure CRDs are installed first`,
        );
        continue;
      }
      const target = resource.isNamespaced ? namespace || this.helm.namespace : '';
      const { namespace: _, ...metadata } = (object['metadata'] ?? {}) as JsonObject;
      const placed = { ...object, metadata: { ...metadata, ...(target && { namespace: target }) } };
      infos.push({ resource, namespace: target, name, object: placed, source: '' });
    }
    if (problems.length === 0) return infos;
    const all = problems.join(', ');
    throw new HelmError(`${failure}: ${problems.length > 1 ? `[${all}]` : all}`);
  }

  /** Returns an object as it is on the server, or undefined if it does not exist. */
  *get(info: Info): Coroutine<JsonObject | undefined> {
    if (info.name === '') return undefined;
    try {
      return yield* this.kube.request({ path: pathOf(info) });
    } catch (error) {
      if (isNotFound(error)) return undefined;
      throw error;
    }
  }

  /** Creates objects, and returns them with their final names. It continues after an error. */
  *create(infos: readonly Info[], options: ApplyOptions): Coroutine<Info[]> {
    checkOptions(options, 'create');
    const created: Info[] = [];
    const problems = yield* collectErrors(infos, (info) => this.createOne(info, options, created));
    if (problems.length > 0) throw new HelmError(problems.join('\n'));
    return created;
  }

  /**
   * Changes a release's objects from `current` to `target`. The rules are those of helm/helm
   * pkg/kube/client.go.
   * @param created receives the objects that are new, also if there is an error.
   */
  // oxlint-disable-next-line max-params -- the last one is a result
  *update(
    current: readonly Info[],
    target: readonly Info[],
    options: ApplyOptions,
    created: Info[] = [],
  ): Coroutine {
    checkOptions(options, 'update');
    const problems: string[] = [];
    for (const info of target) {
      const live = yield* prefixErrors(
        'could not get information about the resource',
        this.get(info),
      );
      if (live === undefined) {
        yield* prefixErrors('failed to create resource', this.createOne(info, options, created));
        continue;
      }
      const earlier = current.find((old) => isSameObject(old, info))?.object ?? live;
      problems.push(...(yield* errorsOf(this.overwrite({ info, earlier, live }, options))));
    }
    const unwanted = current.filter((old) => !target.some((info) => isSameObject(old, info)));
    if (problems.length === 0)
      problems.push(...(yield* collectErrors(unwanted, (info) => this.prune(info))));
    if (problems.length > 0) throw new HelmError(problems.join(' && '));
  }

  /** Deletes objects, and ignores those that do not exist. */
  *delete(infos: readonly Info[], propagationPolicy = 'Background'): Coroutine {
    const { kube } = this;
    const named = infos.filter(({ name }) => name !== '');
    const problems = yield* collectErrors(named, function* (info) {
      try {
        yield* kube.request({ method: 'DELETE', path: pathOf(info), body: { propagationPolicy } });
      } catch (error) {
        if (!isNotFound(error)) throw error;
      }
    });
    if (problems.length > 0) throw new HelmError(problems.join('; '));
  }

  private *overwrite(change: Change, options: ApplyOptions): Coroutine {
    const { info, live } = change;
    if (options.isServerSide) {
      const migration = { object: live, manager: fieldManager, from: fieldManager };
      if (options.migratesFields) yield* migrateToServerSideApply(this.kube, info, migration);
      yield* this.apply(info, options);
      return;
    }
    const { failure, ...write } = (options.forcesReplace ? planReplacement : planPatch)(change);
    const request = { path: pathOf(info), query: { fieldManager }, ...write };
    if (Object.keys(write.body).length > 0)
      yield* prefixErrors(failure, this.kube.request(request));
  }

  /** Deletes an object, unless it is gone or asks to be kept. */
  private *prune(info: Info): Coroutine {
    const live = yield* this.get(info);
    if (live === undefined || isKept(live)) return;
    const shown = `namespace=${info.namespace}, name=${info.name}, kind=${info.resource.kind}`;
    yield* prefixErrors(`failed to delete resource ${shown}`, this.delete([info]));
  }

  private *createOne(info: Info, options: ApplyOptions, created: Info[]): Coroutine {
    const object = options.isServerSide
      ? yield* this.apply(info, options)
      : yield* this.kube.create(info, info.object, { fieldManager });
    created.push({ ...info, name: metadataOf(object).name });
  }

  private *apply(info: Info, { forcesConflicts = false }: ApplyOptions): Coroutine<JsonObject> {
    try {
      if (info.name === '') throw new HelmError('resource name may not be empty');
      return yield* this.kube.request({
        method: 'PATCH',
        path: pathOf(info),
        query: { fieldManager, fieldValidation: 'Strict', force: String(forcesConflicts) },
        contentType: 'application/apply-patch+yaml',
        body: info.object,
      });
    } catch (error) {
      const { group, version, kind } = info.resource;
      const what = isConflict(error)
        ? 'conflict occurred while applying'
        : 'server-side apply failed for';
      throw wrapError(
        `${what} object ${info.namespace}/${info.name} ${group}/${version}, Kind=${kind}`,
        error,
      );
    }
  }
}

/** An object as the new revision wants it, as the earlier one wanted it, and as the server has it. */
interface Change {
  readonly info: Info;
  readonly earlier: JsonObject;
  readonly live: JsonObject;
}

interface ClientSideWrite {
  /** An error's prefix. */
  readonly failure: string;
  readonly method: 'PUT' | 'PATCH';
  readonly contentType?: string;
  readonly body: JsonObject;
}

function planReplacement({ info: { object }, live }: Change): ClientSideWrite {
  const { resourceVersion = '' } = metadataOf(live);
  const metadata = { ...(object['metadata'] as JsonObject), resourceVersion };
  return { failure: 'failed to replace object', method: 'PUT', body: { ...object, metadata } };
}

function planPatch({ info: { name, resource, object }, earlier, live }: Change): ClientSideWrite {
  const definition = definitionOf(resource);
  return {
    failure: `cannot patch "${name}" with kind ${resource.kind}`,
    method: 'PATCH',
    contentType: patchType(resource),
    body: definition
      ? strategicDiff(definition, earlier, object, live)
      : createMergePatch(earlier, object),
  };
}

function checkOptions(options: ApplyOptions, operation: 'create' | 'update'): void {
  if (options.forcesConflicts === true && !options.isServerSide) {
    throw new HelmError(
      `invalid client ${operation} option(s): forceConflicts enabled when serverSideApply disabled`,
    );
  }
  if (operation === 'update' && options.forcesReplace === true && options.isServerSide) {
    throw new HelmError(
      'invalid operation: cannot use server-side apply and force replace together',
    );
  }
}

/** Runs a step for each item, and returns the messages of those that failed. */
export function* collectErrors<T>(
  items: readonly T[],
  step: (item: T) => Coroutine,
): Coroutine<string[]> {
  const messages: string[] = [];
  for (const item of items) {
    try {
      yield* step(item);
    } catch (error) {
      messages.push(messageOf(error));
    }
  }
  return messages;
}

/** Runs all the steps, and returns the messages of those that failed. */
export const errorsOf = (...steps: Coroutine[]): Coroutine<string[]> =>
  collectErrors(steps, (step) => step);
