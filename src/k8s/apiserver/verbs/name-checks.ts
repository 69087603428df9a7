/**
 * Checks that an object's name and namespace match its URL. Follows apiserver
 * pkg/endpoints/handlers/rest.go (checkName) and pkg/registry/rest/meta.go.
 */
import type { ApiObject } from '../../../api/object.ts';
import { StatusError, badRequest } from '../../../api/status.ts';
import type { RequestContext } from '../request-context.ts';
import type { Resource } from '../resource.ts';
import { hasCorrection } from '../../../lib/corrections.ts';

/** An object may omit its namespace, but must not contradict the path. */
export function checkNamespace(
  context: RequestContext,
  resource: Resource,
  { metadata }: ApiObject,
): void {
  const { namespace } = context.route;
  const given = metadata.namespace ?? '';
  if (!resource.kind.namespaced) return;
  if (namespace === '') {
    throw new StatusError(badRequest('an empty namespace may not be set during creation'));
  }
  if (given === '' || given === namespace) return;
  throw new StatusError(
    badRequest(
      'the namespace of the provided object does not match the ' + 'namespace sent on the request',
    ),
  );
}

/** Returns an updated object without the namespace that a manifest has given to a cluster-scoped kind. */
export function withoutStrayNamespace(
  { server }: RequestContext,
  { kind }: Resource,
  object: ApiObject,
): ApiObject {
  if (kind.namespaced || object.metadata.namespace === undefined) return object;
  const { namespace: _, ...metadata } = object.metadata;
  return hasCorrection(server.process.machine, 'strayNamespace') ? { ...object, metadata } : object;
}

/** An update must not change the name. */
export function checkName({ metadata }: ApiObject, name: string): void {
  const given = metadata.name ?? '';
  if (given === name) return;
  throw new StatusError(
    badRequest(
      given === ''
        ? `the name of the object (${name} based on URL) was undeterminable: name must be provided`
        : `the name of the object (${given}) does not match the name on the URL (${name})`,
    ),
  );
}
