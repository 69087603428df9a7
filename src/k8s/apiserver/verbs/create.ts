/** The create verb. Follows apiserver pkg/endpoints/handlers/create.go. */
import { StatusError, versionOnCreate } from '../../../api/status.ts';
import type { ApiResponse } from '../../client/wire.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type RequestContext, jsonResponse } from '../request-context.ts';
import { provisionNamespace } from '../namespace-provision.ts';
import { present } from '../present.ts';
import { readObject } from '../read-body.ts';
import type { Resource } from '../resource.ts';
import { writeOptions } from '../write-options.ts';
import { createObject } from '../creation.ts';
import { checkNamespace } from './name-checks.ts';

export function* create(context: RequestContext): Coroutine<ApiResponse> {
  const resource = context.route.resource as Resource;
  const options = writeOptions(context, 'CreateOptions');
  const body = readObject(context, resource, options);
  checkNamespace(context, resource, body);
  const { resourceVersion = '' } = body.metadata;
  if (resourceVersion !== '' && resourceVersion !== '0') throw new StatusError(versionOnCreate());
  yield* provisionNamespace(context, resource);
  const entry = yield* createObject(context, resource.store, body, options);
  return jsonResponse(context, 201, present(context, resource, entry));
}
