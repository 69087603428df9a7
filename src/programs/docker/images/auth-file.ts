/** The files in which `login` stores credentials: Docker's config.json and Podman's auth.json. */
import { errnoMessage } from '../../../host/files/errno.ts';
import { normalizePath, parentOf } from '../../../host/index.ts';
import {
  type Credentials,
  credentialsIn,
  domainOfServer,
} from '../../../host/runtime/distribution/credentials.ts';
import { objectIn, tryJson } from '../../../host/runtime/distribution/json-fields.ts';
import { findJsonError } from '../../../lib/go/json-syntax.ts';
import { type JsonObject, isObject } from '../../../lib/json.ts';
import { type CommandContext, clientError } from '../command.ts';

/** The part of a command's context that pulls and pushes need. */
export type RegistryContext = Pick<CommandContext, 'process' | 'flavor' | 'engine'> &
  Partial<Pick<CommandContext, 'flags'>>;

function dockerConfigPath({ process: { env, cwd } }: RegistryContext): string {
  return normalizePath(
    `${env['DOCKER_CONFIG'] || `${env['HOME'] ?? ''}/.docker`}/config.json`,
    cwd,
  );
}

/** Returns the file that `login` writes. */
export function authFilePath(context: RegistryContext): string {
  if (context.flavor === 'docker') return dockerConfigPath(context);
  const { env, cwd, identity } = context.process;
  const runtime = env['XDG_RUNTIME_DIR'] || `/run/user/${identity.uid}`;
  const given = context.flags?.value('authfile') || env['REGISTRY_AUTH_FILE'];
  return normalizePath(given || `${runtime}/containers/auth.json`, cwd);
}

/** Returns the stored credentials for a registry. Podman also reads Docker's. */
export function storedCredentials(
  context: RegistryContext,
  domain: string,
): Credentials | undefined {
  const read = (path: string) => credentialsIn(context.process.files.read(path) ?? '', domain);
  return read(authFilePath(context)) ?? read(dockerConfigPath(context));
}

function readAuthFile(context: RegistryContext, path: string): JsonObject {
  const text = (context.process.files.read(path) ?? '').replace(/^\ufeff/, '');
  const config = text.trim() === '' ? {} : tryJson(text);
  if (isObject(config)) return config;
  const problem =
    config === undefined
      ? findJsonError(text).problem
      : 'json: cannot unmarshal the file into an object';
  throw clientError(
    context.flavor,
    `parsing config file (${path}): ${problem}`,
    `reading JSON file "${path}": unmarshaling JSON at "${path}": ${problem}`,
  );
}

/**
 * Replaces the entries of a registry, or of all if `domain` is undefined. The file's other content
 * stays. Returns whether there were any.
 */
export function replaceAuths(
  context: RegistryContext,
  domain: string | undefined,
  entries: JsonObject,
): boolean {
  const { files } = context.process;
  const path = authFilePath(context);
  const config = readAuthFile(context, path);
  const before = Object.entries(objectIn(config['auths']));
  const others = before.filter(
    ([server]) => domain !== undefined && domainOfServer(server) !== domain,
  );
  if (others.length === before.length && Object.keys(entries).length === 0) return false;
  const text = JSON.stringify(
    { ...config, auths: { ...Object.fromEntries(others), ...entries } },
    null,
    '\t',
  );
  const error = files.makeDirectory(parentOf(path)) ?? files.write(path, text, 0o600);
  if (error === undefined) return others.length < before.length;
  throw clientError(
    context.flavor,
    `error saving credentials: open ${path}: ${errnoMessage(error).toLowerCase()}`,
  );
}
