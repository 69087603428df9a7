/**
 * Bootstrap tokens, with which a new machine authenticates. Each is a Secret in kube-system.
 * Upstream: plugin/pkg/auth/authenticator/token/bootstrap.
 */
import { decodeBase64 } from '../../lib/formats/base64.ts';
import type { Secret } from '../../api/types.gen.ts';
import { parseTime } from '../../kernel/calendar.ts';
import type { Server, User } from './request-context.ts';

const form = /^([a-z0-9]{6})\.([a-z0-9]{16})$/;

/** Returns the token's user, or undefined if it is not a valid, unexpired bootstrap token. */
export function readBootstrapToken(
  { options, registry, site }: Server,
  token: string,
): User | undefined {
  const [, id, own] = form.exec(token) ?? [];
  if (!options.takesBootstrapTokens || id === undefined) return undefined;
  const secrets = registry.named('secrets');
  const entry = secrets?.cache.get(secrets.key('kube-system', `bootstrap-token-${id}`));
  const { type, data = {}, metadata } = (entry?.object ?? {}) as unknown as Secret;
  if (type !== 'bootstrap.kubernetes.io/token' || metadata.deletionTimestamp !== undefined)
    return undefined;
  const field = (name: string) => decodeBase64(data[name] ?? '') ?? '';
  const expiration = field('expiration');
  const isExpired = expiration !== '' && (parseTime(expiration) ?? 0) < site.clock;
  const allowsAuthentication = field('usage-bootstrap-authentication') === 'true';
  if (
    field('token-id') !== id ||
    field('token-secret') !== own ||
    isExpired ||
    !allowsAuthentication
  )
    return undefined;
  const groups = field('auth-extra-groups').split(',').filter(Boolean);
  return { name: `system:bootstrap:${id}`, groups: ['system:bootstrappers', ...groups] };
}
