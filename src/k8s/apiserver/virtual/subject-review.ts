/** SelfSubjectReview and TokenReview. Follows pkg/registry/authentication. */
import { type JsonObject, isObject } from '../../../lib/json.ts';
import { StatusError, badRequest, methodNotAllowed } from '../../../api/status.ts';
import { formatTime } from '../../../kernel/calendar.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { ApiResponse } from '../../client/wire.ts';
import { type RequestContext, type User, jsonResponse, emptyMetadata } from '../request-context.ts';
import { parseBody } from '../read-body.ts';
import { authenticateToken } from '../tokens.ts';

export function* selfSubjectReview(context: RequestContext): Coroutine<ApiResponse> {
  if (context.route.verb !== 'create') throw new StatusError(methodNotAllowed());
  return jsonResponse(context, 201, {
    kind: 'SelfSubjectReview',
    apiVersion: 'authentication.k8s.io/v1',
    metadata: { creationTimestamp: formatTime(context.server.site.clock) },
    status: { userInfo: infoOf(context.user) },
  });
}

export function* tokenReview(context: RequestContext): Coroutine<ApiResponse> {
  if (context.route.verb !== 'create') throw new StatusError(methodNotAllowed());
  const data = parseBody(context);
  if (!isObject(data)) throw new StatusError(badRequest('not a TokenReview'));
  const { token = '', audiences } = (data['spec'] ?? {}) as {
    token?: string;
    audiences?: readonly string[];
  };
  const user = authenticateToken(context.server, token, audiences);
  return jsonResponse(context, 201, {
    kind: 'TokenReview',
    apiVersion: 'authentication.k8s.io/v1',
    metadata: emptyMetadata(context),
    spec: { token },
    status:
      user === undefined
        ? { user: {}, error: '[invalid bearer token]' }
        : {
            authenticated: true,
            user: infoOf({ ...user, groups: [...user.groups, 'system:authenticated'] }),
          },
  });
}

const infoOf = ({ name, uid, groups, extra }: User): JsonObject => ({
  username: name,
  ...(uid === undefined ? {} : { uid }),
  groups,
  ...(extra === undefined ? {} : { extra }),
});
