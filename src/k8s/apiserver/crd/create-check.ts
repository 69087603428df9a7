/**
 * The checks before a request for a custom resource. Follows apiextensions-apiserver
 * pkg/apiserver/customresource_handler.go (serveResource).
 */
import { StatusError, methodNotAllowed } from '../../../api/status.ts';
import { parseTime } from '../../../kernel/calendar.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type RequestContext, pause } from '../request-context.ts';
import type { Resource } from '../resource.ts';

/** For this long after a definition is established, other API servers may not know it yet. */
const freshMs = 2_000;

/** Delays creates of a newly established kind, and rejects creates of a terminating one. */
export function* checkCustomCreate(
  { server, route }: RequestContext,
  resource: Resource,
): Coroutine {
  const { custom } = resource.kind;
  if (custom === undefined || route.verb !== 'create' || route.subresource !== '') return;
  const established = parseTime(custom.establishedAt) ?? 0;
  if (server.site.clock - established < freshMs) yield* pause(freshMs);
  const isTerminating = server.registry.find(route.group, route.version, route.plural)?.kind.custom
    ?.isTerminating;
  if (isTerminating !== true) return;
  const message = 'create not allowed while custom resource definition is terminating';
  throw new StatusError({ ...methodNotAllowed(), message });
}
