/**
 * Creates an object, from the decoded body to the etcd transaction. Follows apiserver
 * pkg/registry/generic/registry/store.go (Create) and pkg/registry/rest/create.go.
 */
import { freeze } from '../../api/freeze.ts';
import { generateName } from '../../api/names.ts';
import type { ApiObject, ObjectMeta } from '../../api/object.ts';
import { type Status, StatusError, alreadyExists, generateNameConflict } from '../../api/status.ts';
import { formatTime } from '../../kernel/calendar.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { writeContext } from './before-update.ts';
import { type RequestContext, readRange } from './request-context.ts';
import { FieldHistory } from './field-history.ts';
import type { Resource } from './resource.ts';
import { warnOfNoEffect } from './no-effect-warnings.ts';
import { managedWrite, putEntry, readerOf } from './storage.ts';
import { type StoredEntry, withoutRevision } from './stored.ts';
import type { WriteOptions } from './write-options.ts';
import { admitWrite } from './write-stages.ts';
import { validateWrite } from './validation.ts';
import { noteStandInControllers } from './stand-in-controllers.ts';
import { noteSimplifications } from './simplification-notes.ts';
import { newUid } from './uid.ts';

/** How many generated names are tried before the client gets a conflict. */
const nameTries = 8;

/** Creates an object and returns the stored entry. */
export function* createObject(
  context: RequestContext,
  resource: Resource,
  body: ApiObject,
  options: WriteOptions,
  known?: FieldHistory,
): Coroutine<StoredEntry> {
  for (let turn = 1; ; turn++) {
    const next = yield* prepareNew(context, resource, body, options);
    const history = known ?? firstHistory(context, resource, body, options);
    const entry = yield* insert(context, resource, next, options, history);
    if (entry !== undefined) return entry;
    const { name } = next.metadata;
    const isGenerated = !body.metadata.name;
    if (!isGenerated) throw new StatusError(yield* alreadyExistsStatus(context, resource, next));
    if (turn === nameTries) throw new StatusError(generateNameConflict(resource.kind, name));
  }
}

function* prepareNew(
  context: RequestContext,
  resource: Resource,
  body: ApiObject,
  options: WriteOptions,
): Coroutine<ApiObject> {
  const named = {
    ...body,
    metadata: newMetadata(context, resource, body.metadata, options.isDryRun),
  };
  return yield* admitWrite(
    { context, resource, operation: 'CREATE', object: named, options },
    (admitted) => validateNew(context, resource, admitted, options),
  );
}

function* validateNew(
  context: RequestContext,
  resource: Resource,
  admitted: ApiObject,
  options: WriteOptions,
): Coroutine<ApiObject> {
  const { kind } = resource;
  const allocated =
    kind.kind === 'Service' && kind.group === ''
      ? yield* context.server.addresses.allocate(
          context,
          resource,
          admitted,
          undefined,
          options.isDryRun,
        )
      : admitted;
  const facts = writeContext(context);
  const prepared = kind.prepare?.(allocated, undefined, '', facts) ?? allocated;
  validateWrite(context, kind, { next: prepared }, facts);
  if (!options.isDryRun) noteStandInControllers(context, prepared);
  if (!options.isDryRun) noteSimplifications(context, prepared);
  warnOfNoEffect(context, prepared);
  return prepared;
}

/** Sets the server-owned metadata, in the field order of Go's struct. */
function newMetadata(
  context: RequestContext,
  resource: Resource,
  given: ObjectMeta,
  isDryRun: boolean,
): ObjectMeta {
  const { site } = context.server;
  const { name, generateName: base } = given;
  const generated = !name && base ? newName(context, resource, base, isDryRun) : name;
  const metadata: Record<string, unknown> = { name: generated ?? '' };
  if (base) metadata['generateName'] = base;
  if (resource.kind.namespaced) metadata['namespace'] = context.route.namespace;
  metadata['uid'] = newUid(context, resource.kind.kind, generated ?? '');
  metadata['creationTimestamp'] = formatTime(site.clock);
  for (const key in given) {
    if (!serverMetadataFields.has(key)) metadata[key] = given[key as keyof ObjectMeta];
  }
  return metadata as unknown as ObjectMeta;
}

function newName(
  context: RequestContext,
  { kind }: Resource,
  base: string,
  isDryRun: boolean,
): string {
  const { site } = context.server;
  const { choices } = site;
  const subject = `${kind.kind} ${context.route.namespace}/${base}`;
  const random = site.randomFor('name', subject);
  const drawn = generateName(base, (bound) => random.below(bound));
  if (isDryRun) return drawn;
  const what = `name ${subject}`;
  const name = choices.choose(what, drawn);
  context.reverts.push(() => choices.release(what, name));
  return name;
}

const serverMetadataFields: ReadonlySet<string> = new Set([
  'name',
  'generateName',
  'namespace',
  'uid',
  'resourceVersion',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
  'managedFields',
]);

function* insert(
  context: RequestContext,
  resource: Resource,
  next: ApiObject,
  options: WriteOptions,
  history: FieldHistory,
): Coroutine<StoredEntry | undefined> {
  const key = resource.key(next.metadata.namespace ?? '', next.metadata.name);
  const object = freeze(withoutRevision(next));
  if (options.isDryRun) {
    if ((yield* readRange({ key })).kvs.length > 0) return undefined;
    return { key, object, modRevision: 0, history };
  }
  return yield* putEntry(context, resource, { key, modRevision: 0 }, { object, history });
}

/**
 * The client manages the fields that it sent. Fields added by admission or the strategy have no
 * manager.
 */
const firstHistory = (
  context: RequestContext,
  resource: Resource,
  body: ApiObject,
  options: WriteOptions,
): FieldHistory =>
  FieldHistory.after(undefined, undefined, freeze(body), managedWrite(context, resource, options));

function* alreadyExistsStatus(
  context: RequestContext,
  resource: Resource,
  next: ApiObject,
): Coroutine<Status> {
  const { name, namespace = '' } = next.metadata;
  const status = alreadyExists(resource.kind, name);
  const { kvs } = yield* readRange({ key: resource.key(namespace, name) });
  const existing = kvs[0] === undefined ? undefined : readerOf(context, kvs[0].key).read(kvs[0]);
  return existing?.object.metadata.deletionTimestamp === undefined
    ? status
    : { ...status, message: `object is being deleted: ${status.message}` };
}
