/** The `registry` program of the CNCF's distribution project: its start, authentication and log. */
import type { Daemon, Process, Program } from '../../host/index.ts';
import type { HttpRequest, HttpResponse } from '../../host/net/http.ts';
import { registryStartedKey } from '../../host/runtime/distribution/client.ts';
import { parseCredentials } from '../../host/runtime/distribution/credentials.ts';
import { publishedOf } from '../../host/runtime/published.ts';
import { formatMicroTime } from '../../kernel/calendar.ts';
import { decodeBase64 } from '../../lib/formats/base64.ts';
import { verifyPassword } from '../../lib/hashes/password-hash.ts';
import { StartError, reportStartError } from '../entry-point.ts';
import { serveHttp } from '../http-server.ts';
import { commonLogTime } from '../log-times.ts';
import { type RegistryServer, errorResponse, handleApiRequest } from './api.ts';
import { readRegistryConfig } from './config.ts';
import { RegistryStorage } from './storage.ts';

const log = (process: Process, level: string, message: string): void =>
  process.printError(
    `time="${formatMicroTime(process.site.clock)}" level=${level} msg=${JSON.stringify(message)} service=registry\n`,
  );

/** Whether a request has a user's password. As upstream, only bcrypt hashes are accepted. */
function isAuthenticated(process: Process, path: string, { headers }: HttpRequest): boolean {
  const token = /^basic (.*)$/i.exec(headers['authorization'] ?? '')?.[1];
  const given = parseCredentials(decodeBase64(token ?? '') ?? '');
  if (given === undefined) return false;
  const lines = (process.files.read(path) ?? '').split('\n');
  const accounts = lines.map((line) => parseCredentials(line.trim()));
  const hash = accounts.find((one) => one?.username === given.username)?.password ?? '';
  const result = hash.startsWith('$2') && verifyPassword(given.password, hash);
  if (result !== true)
    log(
      process,
      'error',
      `error authenticating user "${given.username}": ${result || 'authentication failure'}`,
    );
  return result === true;
}

function respond(process: Process, server: RegistryServer, request: HttpRequest): HttpResponse {
  const { htpasswd, headers } = server.config;
  if (!request.path.startsWith('/v2/')) return handleApiRequest(server, request);
  const isDenied = htpasswd !== undefined && !isAuthenticated(process, htpasswd.path, request);
  const response = isDenied
    ? errorResponse('UNAUTHORIZED', null)
    : handleApiRequest(server, request);
  const challenge = isDenied && { 'Www-Authenticate': `Basic realm="${htpasswd.realm}"` };
  const version = { 'Docker-Distribution-Api-Version': 'registry/2.0' };
  return { ...response, headers: { ...response.headers, ...version, ...challenge, ...headers } };
}

function serve(process: Process, version: string, configPath: string): Daemon {
  const { machine } = process;
  const config = readRegistryConfig(process, configPath);
  const digits = () => process.random.next().toString(16).padStart(8, '0');
  const server: RegistryServer = {
    config,
    storage: new RegistryStorage(process.files, config.root),
    isV3: version.startsWith('3'),
    newUploadId: () =>
      (digits() + digits() + digits() + digits()).replace(
        /^(.{8})(.{4})(.{4})(.{4})/,
        '$1-$2-$3-$4-',
      ),
  };
  if (!config.hasSecret)
    log(process, 'warning', 'No HTTP secret provided - generated random secret.');
  const isListening = serveHttp(process, config.address, (request, { remote }) => {
    const response = respond(process, server, request);
    const { method, path, headers } = request;
    process.print(
      `${remote.ip} - - [${commonLogTime(process)}] "${method} ${path} HTTP/1.1" ${response.status} ` +
        `${response.headers['Content-Length']} "" "${headers['user-agent'] ?? ''}"\n`,
    );
    return response;
  });
  if (!isListening) return {};
  log(process, 'info', `listening on ${config.address.replace(/^(0\.0\.0\.0)?:/, '[::]:')}`);
  const published = publishedOf(machine);
  if (published?.get(registryStartedKey) !== true) published?.publish(registryStartedKey, true);
  return {};
}

function start(process: Process, version: string): Daemon {
  const [, command, path = process.env['REGISTRY_CONFIGURATION_PATH']] = process.args;
  if (command === '--version' || command === '-v') {
    process.print(`registry github.com/docker/distribution ${version}\n`);
    process.end(0);
    return {};
  }
  if (command !== 'serve')
    throw new StartError(
      'Kubarium simulates only "registry serve CONFIG" and "registry --version".',
    );
  if (path === undefined)
    throw new StartError('configuration error: configuration path unspecified');
  return serve(process, version, path);
}

export const registryProgram = (version: string): Program => ({
  name: 'registry',
  onSigterm: 'go',
  start: (process) => {
    try {
      return start(process, version);
    } catch (problem) {
      process.end(reportStartError(process, problem));
      return {};
    }
  },
});

/** The image's entry point. It takes a configuration file, a command of `registry`, or any other. */
export const registryEntryPoint: Program = {
  name: 'sh',
  becomes: ([, ...words]) => {
    const [first = ''] = words;
    if (/\.ya?ml$/.test(first)) return ['registry', 'serve', ...words];
    return /^(serve$|garbage-collect$|help$|-|$)/.test(first) ? ['registry', ...words] : words;
  },
  *main(process) {
    process.printError(`/entrypoint.sh: exec: line 10: ${process.args[1]}: not found\n`);
    return 127;
  },
};
