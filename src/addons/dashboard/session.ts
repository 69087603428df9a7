/** The cookie of a signed-in visitor, and the CSRF token of that visitor's forms. */
import type { HttpRequest } from '../../host/net/http.ts';
import { bytesOf } from '../../kernel/bytes.ts';
import { decodeBase64Url, encodeBase64Url } from '../../lib/formats/base64.ts';
import { hexDigest } from '../../lib/hashes/sha256.ts';

export interface SessionSettings {
  readonly cookieName: string;
  readonly cookieKey: string;
  readonly csrfKey: string;
  /** The session ends after so long without a request. 0 means never. */
  readonly sessionSeconds: number;
}

export interface Session {
  /** The bearer token. Empty if the pages use the Pod's own ServiceAccount. */
  readonly token: string;
  readonly user: string;
}

const sign = (key: string, text: string): string =>
  hexDigest(bytesOf(`${key}\n${text}`)).slice(0, 32);

export const csrfToken = ({ csrfKey }: SessionSettings, session?: Session): string =>
  sign(csrfKey, `csrf ${session?.token ?? ''}`);

// Without a Path, the cookie belongs to the address under which the browser sees these pages.
const attributes = 'HttpOnly; SameSite=Strict';

/** Returns the Set-Cookie header that starts or renews a session. */
export function sessionCookie(settings: SessionSettings, session: Session, now: number): string {
  const text = `${Math.floor(now / 1000)}.${encodeBase64Url(session.token)}.${encodeBase64Url(session.user)}`;
  return `${settings.cookieName}=${text}.${sign(settings.cookieKey, text)}; ${attributes}`;
}

export const endingCookie = ({ cookieName }: SessionSettings): string =>
  `${cookieName}=; Max-Age=0; ${attributes}`;

/** Returns a request's session, the reason why it has ended, or undefined if there is none. */
export function readSession(
  { cookieName, cookieKey, sessionSeconds }: SessionSettings,
  { headers }: HttpRequest,
  now: number,
): Session | 'expired' | 'invalid' | undefined {
  // An authenticating proxy sends the token itself.
  const bearer = /^Bearer (\S+)$/.exec(headers['authorization'] ?? '')?.[1];
  if (bearer !== undefined) return { token: bearer, user: '' };
  const pair = headers['cookie']?.split(/; */).findLast((one) => one.startsWith(`${cookieName}=`));
  if (pair === undefined) return undefined;
  const [since = '', token = '', user = '', signature] = pair
    .slice(cookieName.length + 1)
    .split('.');
  if (signature !== sign(cookieKey, `${since}.${token}.${user}`)) return 'invalid';
  if (sessionSeconds > 0 && now / 1000 > Number(since) + sessionSeconds) return 'expired';
  return { token: decodeBase64Url(token) ?? '', user: decodeBase64Url(user) ?? '' };
}
