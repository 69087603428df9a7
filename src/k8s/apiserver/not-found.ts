/**
 * Handles paths that are not served. Below a built-in group, go-restful routes the request and its
 * error handler returns a Status. Any other path falls through the chain of servers (aggregator,
 * core, extensions) to Go's plain 404. Follows apiserver pkg/server/handler.go (director,
 * serviceErrorHandler) and pkg/util/notfoundhandler.
 */
import { StatusError, notFoundPath } from '../../api/status.ts';
import type { ApiResponse } from '../client/wire.ts';
import { type RequestContext, pageNotFound } from './request-context.ts';
import { virtualResources } from './non-resource/discovery-data.ts';

/** Returns Go's plain 404, or throws a NotFound Status. */
export function respondNotFound(context: RequestContext): ApiResponse {
  if (isRouted(context)) throw new StatusError(notFoundPath());
  return pageNotFound;
}

/** Whether the path is below one of go-restful's web services. */
function isRouted({ request, server }: RequestContext): boolean {
  const [, root, group = ''] = request.path.split('/');
  if (root === 'api') return true;
  if (root !== 'apis' || group === '') return false;
  return (
    server.registry.builtIn.some(({ kind }) => kind.group === group) ||
    virtualResources.some((one) => one.group === group)
  );
}
