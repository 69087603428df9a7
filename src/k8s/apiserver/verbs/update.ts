/**
 * The update verb, for an object or its status. Follows apiserver pkg/endpoints/handlers/update.go.
 */
import type { ApiObject } from '../../../api/object.ts';
import { StatusError, conflict } from '../../../api/status.ts';
import type { ApiResponse } from '../../client/wire.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { beforeUpdate } from '../before-update.ts';
import { type RequestContext, jsonResponse } from '../request-context.ts';
import { present } from '../present.ts';
import { readObject } from '../read-body.ts';
import type { Resource } from '../resource.ts';
import { writeOptions } from '../write-options.ts';
import { updateObject } from '../updating.ts';
import { checkName, checkNamespace } from './name-checks.ts';

export function* update(context: RequestContext): Coroutine<ApiResponse> {
  const resource = context.route.resource as Resource;
  const { namespace, name, subresource } = context.route;
  const options = writeOptions(context, 'UpdateOptions');
  const key = resource.key(namespace, name);
  const body = readObject(context, resource, options, resource.cache.get(key)?.object);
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

/** A uid in the body acts as a precondition. */
function checkUid(resource: Resource, body: ApiObject, { metadata }: ApiObject): void {
  const uid = body.metadata.uid ?? '';
  if (uid === '' || uid === metadata.uid) return;
  const problem =
    `Precondition failed: UID in precondition: ${uid}, ` + `UID in object meta: ${metadata.uid}`;
  throw new StatusError(conflict(resource.kind, metadata.name, problem));
}
