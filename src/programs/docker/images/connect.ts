/**
 * Connects Docker or Podman to a registry.
 *
 * Simplified (Docker; note dockerRestart): A change to `insecure-registries` in daemon.json needs no restart.
 * Registry mirrors and proxies are not used.
 */
import { isInCidr, isIp } from '../../../host/net/address.ts';
import {
  type RegistryEndpoint,
  contactPublicRegistry,
  isLocalRegistry,
  sendRequest,
} from '../../../host/runtime/distribution/client.ts';
import {
  type Credentials,
  domainOfServer,
  parseCredentials,
} from '../../../host/runtime/distribution/credentials.ts';
import { hubHost } from '../../../host/runtime/distribution/hub.ts';
import {
  listIn,
  objectIn,
  textIn,
  tryJson,
} from '../../../host/runtime/distribution/json-fields.ts';
import type { RegistryError } from '../../../host/runtime/distribution/registry-error.ts';
import { publishedOf } from '../../../host/runtime/published.ts';
import { type ImageReference, parseReference } from '../../../host/runtime/reference.ts';
import type { ImageRegistry } from '../../../host/runtime/registry.ts';
import { type Coroutine, assert } from '../../../kernel/index.ts';
import { findJsonError } from '../../../lib/go/json-syntax.ts';
import { TomlError, parseToml } from '../../../lib/toml/parse.ts';
import { type FlagDefinitions, clientError } from '../command.ts';
import { EngineError, NotSimulatedError } from '../engine/errors.ts';
import { dockerVersion, podmanVersion } from '../versions.ts';
import { type RegistryContext, storedCredentials } from './auth-file.ts';
import { showNote } from '../../../host/notes/not-simulated.ts';

export const podmanRegistryFlags: FlagDefinitions = {
  'authfile=string': 'Path of the authentication file',
  'tls-verify': 'Require HTTPS and verify certificates when contacting registries (default true)',
};

export const credentialsFlag: FlagDefinitions = {
  'creds=string': 'Credentials (USERNAME:PASSWORD) to use for authenticating to a registry',
};

/** Returns the built-in images. */
export function builtInImagesOf({ process }: RegistryContext): ImageRegistry {
  const registry = publishedOf(process.machine)?.registry;
  assert(registry !== undefined, 'a machine with an engine has a replica of the registries');
  return registry;
}

/** Parses a name as it was typed, or throws the client's error. */
export function requireReference({ flavor }: RegistryContext, name: string): ImageReference {
  const reference = parseReference(name);
  if (typeof reference !== 'string') return reference;
  throw clientError(flavor, reference, `parsing reference "${name}": ${reference}`);
}

/** Refuses a `--platform` other than the machines' own. */
export function checkPlatform({ flags }: RegistryContext): void {
  if (!/^(linux\/)?amd64$/.test(flags?.value('platform') ?? 'amd64'))
    throw new NotSimulatedError('a platform other than linux/amd64');
}

/** Whether Docker may use plain HTTP: on the loopback network, and where daemon.json allows it. */
function isInsecureForDocker({ process: { machine } }: RegistryContext, domain: string): boolean {
  const [name = ''] = domain.split(':');
  const ip =
    name === 'localhost' ? '127.0.0.1' : isIp(name) ? name : (machine.reach(name).ip ?? '');
  if (ip.startsWith('127.')) return true;
  const path = '/etc/docker/daemon.json';
  const text =
    machine.files
      .read(path)
      ?.replace(/^\ufeff/, '')
      .trim() || '{}';
  const config = tryJson(text);
  if (config === undefined)
    throw new EngineError(
      `unable to configure the Docker daemon with file ${path}: ${findJsonError(text).problem}`,
    );
  const isListed = listIn(objectIn(config)['insecure-registries'])
    .map(textIn)
    .some((entry) =>
      /^[\d.]+\/\d+$/.test(entry) ? isInCidr(ip, entry) : domainOfServer(entry) === domain,
    );
  if (isListed) showNote(machine, 'dockerRestart');
  return isListed;
}

/** Whether Podman may use plain HTTP. Unlike Docker, it makes no exception for localhost. */
function isInsecureForPodman(
  { process: { files, env }, flags }: RegistryContext,
  domain: string,
): boolean {
  if (flags?.value('tls-verify') !== undefined) return !flags.has('tls-verify');
  const paths = ['/etc/containers', `${env['HOME'] ?? ''}/.config/containers`].flatMap(
    (directory) => [
      `${directory}/registries.conf`,
      ...(files.list(`${directory}/registries.conf.d`) ?? [])
        .filter((name) => name.endsWith('.conf'))
        .map((name) => `${directory}/registries.conf.d/${name}`),
    ],
  );
  const tables = paths.flatMap((path) => {
    const parsed = parseToml(files.read(path) ?? '');
    if (parsed instanceof TomlError)
      throw new EngineError(`loading registries configuration "${path}": ${parsed.message}`);
    return listIn(parsed.table['registry']).map(objectIn);
  });
  const table = tables.findLast(({ prefix, location }) => (prefix ?? location) === domain);
  return table?.['insecure'] === true;
}

/** Returns the credentials of `--creds`, or else the stored ones. */
export function credentialsFor(context: RegistryContext, domain: string): Credentials | undefined {
  const given = context.flags?.value('creds');
  if (given === undefined) return storedCredentials(context, domain);
  const credentials = parseCredentials(given);
  if (credentials !== undefined) return credentials;
  throw new NotSimulatedError('the password prompt of --creds', 'Use --creds USERNAME:PASSWORD.');
}

export interface RegistryConnection extends RegistryEndpoint {
  /** Whether the registry is in the local network, and not on the internet. */
  readonly isLocal: boolean;
}

/** Pings a registry. Throws a `RegistryError` if it does not respond. */
export function* connectToRegistry(
  context: RegistryContext,
  domain: string,
  credentials: Credentials | undefined,
): Coroutine<RegistryConnection> {
  const { process, flavor } = context;
  const isLocal = isLocalRegistry(process.machine, domain);
  const isInsecure = flavor === 'docker' ? isInsecureForDocker : isInsecureForPodman;
  const connection = {
    process,
    isLocal,
    scheme: isLocal && isInsecure(context, domain) ? 'http' : 'https',
    host: domain === 'docker.io' ? hubHost : domain,
    path: '/v2',
    userAgent: flavor === 'docker' ? `docker/${dockerVersion}` : `libpod/${podmanVersion}`,
    dialTimeoutMs: flavor === 'docker' ? 15_000 : 30_000,
  };
  const ping = { method: 'GET', path: '/' };
  if (isLocal) yield* sendRequest(connection, ping, [200, 401, 404]);
  else yield* contactPublicRegistry(connection, ping);
  return { ...connection, credentials };
}

/** Returns Docker's and Podman's words for a failure that pulls, pushes and logins have in common. */
export function describeFailure(error: RegistryError): readonly [docker: string, podman: string] {
  const { kind, message, url, withRequest } = error;
  if (kind === 'request') {
    const ping = /\/\/([^/]+)\/v2\/$/.exec(url)?.[1];
    return [
      withRequest,
      ping === undefined ? withRequest : `pinging container registry ${ping}: ${withRequest}`,
    ];
  }
  if (kind === 'no-credentials') return [message, 'authentication required'];
  if (kind === 'denied') return [`denied: ${message}`, message];
  if (message.startsWith('401'))
    return ['unauthorized: authentication required', 'authentication required'];
  const text = url === '' ? message : `received unexpected HTTP status: ${message}`;
  return [text, text];
}

export const deniedMessage = 'requested access to the resource is denied';

/** Returns the first digits of a digest, as ids are shown. */
export const shortDigest = (digest: string, length = 12): string => digest.slice(7, 7 + length);
