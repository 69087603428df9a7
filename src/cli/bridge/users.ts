/** The users of a served world: the administrator, and those given with `--user`. */
import { randomBytes } from 'node:crypto';
import type { Credential } from '../../k8s/client/wire.ts';
import { UsageError } from '../command.ts';
import type { Authority, Subject } from './certificates.ts';
import type { ConfigUser } from './kubeconfig.ts';

/** Parses `NAME[:GROUP,...]` from the command line. */
export function readUser(text: string): Subject {
  const at = text.indexOf(':');
  const commonName = at < 0 ? text : text.slice(0, at);
  const organizations =
    at < 0
      ? []
      : text
          .slice(at + 1)
          .split(',')
          .filter((group) => group !== '');
  if (commonName === '') throw new UsageError(`--user must be NAME[:GROUP,...], not "${text}"`);
  return { commonName, organizations };
}

/** The users' kubeconfig entries, and their tokens for the authenticator. */
export interface Users {
  readonly config: readonly ConfigUser[];
  readonly tokens: ReadonlyMap<string, Credential>;
}

/**
 * Creates certificates if there is a CA, or else tokens. The first subject is the administrator.
 */
export async function makeUsers(
  subjects: readonly Subject[],
  authority: Authority | undefined,
): Promise<Users> {
  const config: ConfigUser[] = [];
  const tokens = new Map<string, Credential>();
  for (const subject of subjects) {
    const name = subject.commonName;
    if (authority !== undefined) config.push({ name, pair: await authority.client(subject) });
    // Over plain HTTP, anonymous requests are the administrator's.
    else if (config.length === 0) config.push({ name });
    else {
      const token = newToken();
      tokens.set(token, { type: 'certificate', ...subject });
      config.push({ name, token });
    }
  }
  return { config, tokens };
}

/** Returns a random token. */
export const newToken = (): string => randomBytes(24).toString('base64url');
