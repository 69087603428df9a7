/** Registry credentials, in the format of Docker's config.json and of image pull Secrets. */
import { decodeBase64, encodeBase64 } from '../../../lib/formats/base64.ts';
import { objectIn, textIn, tryJson } from './json-fields.ts';

export interface Credentials {
  readonly username: string;
  readonly password: string;
}

/** Returns the value of `auth` in config.json, which HTTP's Basic authentication also sends. */
export const basicToken = ({ username, password }: Credentials): string =>
  encodeBase64(`${username}:${password}`);

/** Parses `NAME:PASSWORD`. */
export function parseCredentials(text: string): Credentials | undefined {
  const [username = '', password] = text.split(/:(.*)/s);
  return password === undefined ? undefined : { username, password };
}

/** Returns the registry that a server address names: `https://index.docker.io/v1/` is `docker.io`. */
export const domainOfServer = (server: string): string =>
  server.replace(/^https?:\/\/|\/.*/gs, '').replace(/^(index|registry-1)\.(?=docker\.io$)/, '');

/** Returns the credentials that a config.json has for a registry. */
export function credentialsIn(config: string, domain: string): Credentials | undefined {
  const auths = Object.entries(objectIn(objectIn(tryJson(config))['auths']));
  const [, entry] = auths.find(([server]) => domainOfServer(server) === domain) ?? [];
  const { auth, username, password } = objectIn(entry);
  const given = textIn(username) === '' ? '' : `${textIn(username)}:${textIn(password)}`;
  return parseCredentials(decodeBase64(textIn(auth)) || given);
}
