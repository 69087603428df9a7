/**
 * The path of every authenticated request: impersonation, authorization, then its handler. Follows
 * the handler chain of apiserver pkg/server/config.go (DefaultBuildHandlerChain).
 */
import { tracePanic } from '../../host/processes/panic-record.ts';
import {
  internalError,
  methodNotAllowed,
  notAcceptable,
  notFound,
  notFoundPath,
  type Status,
  StatusError,
} from '../../api/status.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { isPanic, describePanic } from '../../kernel/panic.ts';
import type { ApiResponse } from '../client/wire.ts';
import { aggregatedHandler } from './aggregation.ts';
import { authorize } from './authorization.ts';
import { checkCustomCreate } from './crd/create-check.ts';
import {
  type RequestContext,
  type RequestHandler,
  pageNotFound,
  statusResponse,
} from './request-context.ts';
import { handleImpersonation } from './impersonation.ts';
import { nonResource } from './non-resource/index.ts';
import type { Subresource } from '../../api/kind.ts';
import type { Resource } from './resource.ts';
import { subresources } from './subresources/index.ts';
import { respondNotFound } from './not-found.ts';
import { verbs } from './verbs/index.ts';
import { acceptsOnlyTable } from './present.ts';
import { virtualKinds } from './virtual/index.ts';
import { hasCorrection } from '../../lib/corrections.ts';

/** Applies impersonation and authorizes a request. Returns the error response if it is refused. */
export function authorizeRequest(context: RequestContext): ApiResponse | undefined {
  const { progress } = context;
  try {
    handleImpersonation(context);
    if (progress) progress.stage = 'authorization';
    context.decision = 'forbid';
    authorize(context);
    context.decision = 'allow';
    if (progress) progress.stage = 'handler';
    return undefined;
  } catch (problem) {
    if (!(problem instanceof StatusError) && !isPanic(problem)) throw problem;
    return failureResponse(context, problem);
  }
}

/** Handles a request. Returns its response, or undefined if a stream was started instead. */
export function* handleRequest(context: RequestContext): Coroutine<ApiResponse | undefined> {
  try {
    const deprecated = context.route.resource?.kind.deprecated;
    if (deprecated !== undefined) context.warnings.push(deprecated);
    if (context.route.resource?.kind.custom !== undefined)
      yield* checkCustomCreate(context, context.route.resource);
    return yield* handlerOf(context)(context);
  } catch (problem) {
    if (!(problem instanceof StatusError) && !isPanic(problem)) throw problem;
    for (const revert of context.reverts) {
      const work = revert();
      if (work !== undefined) yield* work;
    }
    return failureResponse(context, problem);
  }
}

function failureResponse(context: RequestContext, problem: Error): ApiResponse {
  if (problem instanceof StatusError) return statusResponse(context, problem.status);
  tracePanic(context.server.site, 'kube-apiserver', problem.name, problem);
  return statusResponse(context, internalError(describePanic(problem)));
}

function handlerOf(context: RequestContext): RequestHandler {
  const { route } = context;
  if (route.plural === '') return nonResource;
  // Only proxies accept HEAD.
  const isHead = context.request.method === 'HEAD';
  if (isHead && route.subresource !== 'proxy') return failWith(methodNotAllowed());
  if (
    /[a-z]/.test(context.request.method) &&
    hasCorrection(context.server.process.machine, 'upperCaseMethods')
  )
    return failWith(methodNotAllowed());
  const virtual = virtualKinds[`${route.plural}.${route.group}`];
  if (virtual !== undefined) {
    const hasTable = route.plural === 'componentstatuses';
    return !hasTable && acceptsOnlyTable(context) ? failWith(notAcceptable()) : virtual;
  }
  const { resource, verb, subresource } = route;
  if (resource === undefined) return aggregatedHandler(context) ?? notFoundHandler;
  if (!resource.kind.namespaced && route.namespace !== '' && route.plural !== 'namespaces') {
    return notFoundHandler;
  }
  const custom =
    resource.kind.custom === undefined ? undefined : customResourceErrorHandler(context, resource);
  if (custom !== undefined) return custom;
  if (subresource === '' && (verb === 'create') === (route.name !== '')) {
    // Create needs a collection path, and update and patch need an object's path.
    if (verb === 'create' || needsName.has(verb)) return failWith(methodNotAllowed());
  }
  if (subresource === '') {
    if (verbs[verb] === undefined || !isServed(resource.kind.verbs, context)) {
      return failWith(verbs[verb] === undefined ? methodNotAllowed() : notAllowed(context));
    }
    return verbs[verb];
  }
  if (!resource.kind.subresources.includes(subresource as Subresource))
    return failWith(notFoundPath());
  const handler = subresources[subresource]?.[verb];
  return handler ?? failWith(methodNotAllowed());
}

// oxlint-disable-next-line require-yield -- a handler is a coroutine, whether or not it has to wait
const notFoundHandler: RequestHandler = function* (context) {
  return context.route.resource?.kind.custom === undefined
    ? respondNotFound(context)
    : pageNotFound;
};

/**
 * Custom resources are routed by one handler, not by go-restful. It falls through to a 404 if a
 * namespaced resource is requested without a namespace (apiextensions-apiserver
 * pkg/apiserver/customresource_handler.go, ServeHTTP).
 */
function customResourceErrorHandler(
  { route }: RequestContext,
  { kind }: Resource,
): RequestHandler | undefined {
  const { verb, subresource } = route;
  const isListOrWatch = verb === 'list' || verb === 'watch';
  if (kind.namespaced && route.namespace === '' && !isListOrWatch) return notFoundHandler;
  if (subresource === '' || kind.subresources.includes(subresource as Subresource))
    return undefined;
  return failWith(notFound(kind, route.name));
}

const needsName = new Set(['update', 'patch']);

/**
 * Whether the verb is served. A namespaced object can be changed only through its namespace's path.
 */
function isServed(served: readonly string[], { route }: RequestContext): boolean {
  if (!served.includes(route.verb)) return false;
  if (route.resource?.kind.namespaced !== true || route.namespace !== '') return true;
  return route.verb === 'list' || route.verb === 'watch' || route.verb === 'create';
}

function notAllowed({ route }: RequestContext): Status {
  return route.resource?.kind.namespaced === true && route.namespace === ''
    ? notFoundPath()
    : methodNotAllowed();
}

// oxlint-disable-next-line require-yield -- a handler is a coroutine, whether or not it has to wait
const failWith = (status: Status): RequestHandler =>
  function* () {
    throw new StatusError(status);
  };
