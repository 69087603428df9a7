/**
 * Bootstrap tokens: a Secret of kube-system for each, with which a new machine may ask for what
 * its groups may have. Upstream: plugin/pkg/auth/authenticator/token/bootstrap.
 */
import { decodeBase64 } from '../../lib/base64.ts';
import type { Secret } from '../../api/types.gen.ts';
import { parseTime } from '../../kernel/calendar.ts';
import type { Server, User } from './request-context.ts';

const form = /^([a-z0-9]{6})\.([a-z0-9]{16})$/;

/** Whose token it is; undefined when it is none of these, or not good any more. */
export function readBootstrapToken(
  { options, registry, site }: Server,
  token: string,
): User | undefined {
  const [, id, own] = form.exec(token) ?? [];
  if (!options.takesBootstrapTokens || id === undefined) return undefined;
  const secrets = registry.named('secrets');
  const kept = secrets?.cache.get(secrets.key('kube-system', `bootstrap-token-${id}`));
  const { type, data = {}, metadata } = (kept?.object ?? {}) as unknown as Secret;
  if (type !== 'bootstrap.kubernetes.io/token' || metadata.deletionTimestamp !== undefined)
    return undefined;
  const field = (name: string) => decodeBase64(data[name] ?? '') ?? '';
  const expiration = field('expiration');
  const isOver = expiration !== '' && (parseTime(expiration) ?? 0) < site.clock;
  const isMeantForThis = field('usage-bootstrap-authentication') === 'true';
  if (field('token-id') !== id || field('token-secret') !== own || isOver || !isMeantForThis)
    return undefined;
  const groups = field('auth-extra-groups').split(',').filter(Boolean);
  return { name: `system:bootstrap:${id}`, groups: ['system:bootstrappers', ...groups] };
}
