/**
 * The update verb, for an object or its status. Follows apiserver pkg/endpoints/handlers/update.go.
 */
import type { ApiObject } from '../../../api/object.ts';
import { StatusError, conflict } from '../../../api/status.ts';
import type { Lease } from '../../../api/types.gen.ts';
import { parseTime } from '../../../kernel/calendar.ts';
import type { ApiResponse } from '../../client/wire.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { beforeUpdate } from '../before-update.ts';
import { isRenewal } from '../field-history.ts';
import { type RequestContext, header, jsonResponse } from '../request-context.ts';
import { present } from '../present.ts';
import { readObject } from '../read-body.ts';
import type { Resource } from '../resource.ts';
import { writeOptions } from '../write-options.ts';
import { updateObject } from '../updating.ts';
import { withoutStrayNamespace, checkName, checkNamespace } from './name-checks.ts';

export function* update(context: RequestContext): Coroutine<ApiResponse> {
  const resource = context.route.resource as Resource;
  const { namespace, name, subresource } = context.route;
  const options = writeOptions(context, 'UpdateOptions');
  const key = resource.key(namespace, name);
  const cached = resource.cache.get(key)?.object;
  const given = readRenewal(context, cached) ?? readObject(context, resource, options, cached);
  const body = withoutStrayNamespace(context, resource, given);
  checkName(body, name);
  checkNamespace(context, resource, body);
  const { store } = resource;
  const entry = yield* updateObject(context, {
    resource: store,
    key,
    name,
    subresource,
    options,
    change: (current) => {
      checkUid(store, body, current.object);
      return beforeUpdate(context, store, body, current, options);
    },
  });
  return jsonResponse(context, 200, present(context, resource, entry));
}

/**
 * Returns the body if it is the stored Lease with only a new, valid renewTime. Decoding would return
 * it as it is, so the most frequent write of a cluster skips that.
 */
function readRenewal(
  context: RequestContext,
  stored: ApiObject | undefined,
): ApiObject | undefined {
  const body = context.request.body as unknown as Lease | undefined;
  if (stored?.kind !== 'Lease' || body?.kind !== 'Lease' || !isRenewal(stored, body))
    return undefined;
  const time = body.spec.renewTime;
  const [, , , last, extra] = Object.keys(body);
  const isDecoded =
    last === 'metadata' &&
    extra === undefined &&
    header(context, 'content-type') === '' &&
    typeof time === 'string' &&
    time.length === '2025-01-02T03:04:05.123456Z'.length &&
    time.endsWith('Z') &&
    parseTime(time) !== undefined;
  return isDecoded ? body : undefined;
}

/** A uid in the body acts as a precondition. */
function checkUid(resource: Resource, body: ApiObject, { metadata }: ApiObject): void {
  const uid = body.metadata.uid ?? '';
  if (uid === '' || uid === metadata.uid) return;
  const problem =
    `Precondition failed: UID in precondition: ${uid}, ` + `UID in object meta: ${metadata.uid}`;
  throw new StatusError(conflict(resource.kind, metadata.name, problem));
}
