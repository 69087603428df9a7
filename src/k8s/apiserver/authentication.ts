/**
 * Authenticates requests. Follows apiserver pkg/authentication: client certificates (CN is the
 * user, O the groups), ServiceAccount tokens, static and bootstrap tokens, and anonymous access.
 */
import { StatusError, unauthorized } from '../../api/status.ts';
import { klog } from '../client/klog.ts';
import type { ApiRequest, Credential } from '../client/wire.ts';
import type { Server, User } from './request-context.ts';
import { clientCertificateProblem } from './tls.ts';
import { authenticateToken } from './tokens.ts';

const authenticated = 'system:authenticated';

export const anonymous: User = {
  name: 'system:anonymous',
  groups: ['system:unauthenticated'],
};

// A cache. Clients send the same credential object with every request.
const userCache = new WeakMap<Credential | User, User>();

/**
 * Returns the request's user, who is anonymous without a credential. Throws Unauthorized if it is
 * invalid.
 */
export function authenticate(server: Server, { credential, path }: ApiRequest): User {
  if (credential === undefined || isIgnoredCertificate(server, credential)) {
    const { isAnonymousAllowed, anonymousPaths = [] } = server.options;
    if (isAnonymousAllowed && (anonymousPaths.length === 0 || anonymousPaths.includes(path)))
      return anonymous;
    throw new StatusError(unauthorized());
  }
  if (credential.type === 'certificate') return fromCertificate(server, credential);
  const user = authenticateToken(server, credential.token);
  if (user === undefined) throw new StatusError(unauthorized());
  const cached = userCache.get(user);
  if (cached !== undefined) return cached;
  const whole = { ...user, groups: [...user.groups, authenticated] };
  userCache.set(user, whole);
  return whole;
}

/** A server with its own certificate but without `--client-ca-file` asks for none from clients. */
const isIgnoredCertificate = ({ options }: Server, { type }: Credential): boolean =>
  type === 'certificate' && !options.clientCaFile && options.certificateFile !== undefined;

function fromCertificate(server: Server, credential: Credential & { type: 'certificate' }): User {
  const problem = clientCertificateProblem(server, credential);
  if (problem !== undefined) {
    klog(
      server.process,
      'E',
      'authentication.go:75',
      `"Unable to authenticate the request" err="${problem}"`,
    );
    throw new StatusError(unauthorized());
  }
  const cached = userCache.get(credential);
  if (cached !== undefined) return cached;
  const { commonName, organizations } = credential;
  const user = { name: commonName, groups: [...organizations, authenticated] };
  userCache.set(credential, user);
  return user;
}
