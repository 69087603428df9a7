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
 * Creates certificates if there is a CA, or else tokens. The first subject is the administrator, who
 * always has a token.
 */
export async function makeUsers(
  subjects: readonly Subject[],
  authority: Authority | undefined,
  adminToken: string,
): Promise<Users> {
  const config: ConfigUser[] = [];
  const tokens = new Map<string, Credential>();
  for (const [i, subject] of subjects.entries()) {
    const name = subject.commonName;
    const token = i === 0 ? adminToken : newToken();
    tokens.set(token, { type: 'certificate', ...subject });
    config.push(authority ? { name, pair: await authority.client(subject) } : { name, token });
  }
  return { config, tokens };
}

/** Returns a random token. It has no dash, so it is never taken for a flag. */
export const newToken = (): string => randomBytes(20).toString('hex');
