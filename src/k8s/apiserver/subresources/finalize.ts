/**
 * The finalize subresource, with which the namespace controller releases an empty Namespace.
 * Follows pkg/registry/core/namespace/strategy.go (finalize) and storage/storage.go.
 */
import { StatusError, conflict } from '../../../api/status.ts';
import type { Namespace } from '../../../api/types.gen.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { ApiResponse } from '../../client/wire.ts';
import { type RequestContext, jsonResponse } from '../request-context.ts';
import { present } from '../present.ts';
import { readObject } from '../read-body.ts';
import type { Resource } from '../resource.ts';
import { writeOptions } from '../write-options.ts';
import { type UpdateResult, updateObject } from '../updating.ts';

export function* finalize(context: RequestContext): Coroutine<ApiResponse> {
  const resource = context.route.resource as Resource;
  const { name } = context.route;
  const options = writeOptions(context, 'UpdateOptions');
  const body = readObject(context, resource, options) as Namespace;
  const entry = yield* updateObject(context, {
    resource,
    key: resource.key('', name),
    name,
    subresource: 'finalize',
    options,
    // oxlint-disable-next-line require-yield -- a change is a coroutine
    *change({ object }): Coroutine<UpdateResult> {
      const version = body.metadata.resourceVersion;
      if (version && version !== object.metadata.resourceVersion) {
        throw new StatusError(conflict(resource.kind, name));
      }
      const finalizers = body.spec?.finalizers ?? [];
      const { spec } = object as Namespace;
      const next = { ...object, spec: finalizers.length === 0 ? {} : { ...spec, finalizers } };
      return { object: next as Namespace };
    },
  });
  return jsonResponse(context, 200, present(context, resource, entry));
}
