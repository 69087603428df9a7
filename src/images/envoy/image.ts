/**
 * The image envoyproxy/envoy, and the start of its program.
 *
 * Simplified (Container images): Envoy has static HTTP and TLS listeners that route by path, and the health pages of
 * its admin port. It refuses other settings. It adds no headers, uses one address for each DNS name,
 * and writes shorter access logs. Its timeout is 10 seconds, whatever `connect_timeout` says.
 */
import { errnoMessage } from '../../host/files/errno.ts';
import { normalizePath, type Process, type Program } from '../../host/index.ts';
import { formatNote } from '../../lib/notes/format.ts';
import { ParseError } from '../../lib/parse-error.ts';
import { ubuntu } from '../busybox.ts';
import { defineImage, type TagDefinition } from '../define-image.ts';
import { readFlags } from '../described/program.ts';
import { leaveEntryPoint, otherCommand } from '../entry-point.ts';
import { withAccount } from '../user-lands.ts';
import { type EnvoyConfig, fail, parseEnvoyConfig } from './configuration.ts';
import { appendLog, EnvoyServer, logLine } from './server.ts';
import { envoyVariables } from '../settings.ts';
import { reportEnvironment } from '../environment.ts';

const MB = 1_000_000;
const envoyId = 101;
const defaultPath = '/etc/envoy/envoy.yaml';
const defaultConfig = `# The real file also has a proxy for a site on the internet.
admin:
  address: { socket_address: { address: 0.0.0.0, port_value: 9901 } }
`;
const flags = { '-c': 'path', '--config-path': 'path' };

/** Reads the configuration, and checks the files that it names. */
function loadConfig(process: Process, path: string): EnvoyConfig {
  const { files, cwd } = process;
  const read = (name: string, refusal: string): string => {
    const at = normalizePath(name, cwd);
    if (files.isUnreadable(at)) fail(`${refusal} ${name}`);
    return files.read(at) ?? fail(`Invalid path: ${name}`);
  };
  if (path === '') fail(formatNote('notSimulated', { what: 'Envoy without --config-path' }));
  const text = read(path, 'unable to read file:');
  if (text === defaultConfig)
    process.printError(`${formatNote('notSimulated', { what: 'the demo proxy on port 10000' })}\n`);
  const config = parseEnvoyConfig(text);
  for (const { certificate, key } of config.listeners.flatMap(({ keyPairs }) => keyPairs)) {
    read(certificate, 'Failed to load certificate chain from');
    read(key, 'Failed to load incomplete private key from path:');
  }
  for (const log of [config.admin, ...config.listeners].flatMap((port) => port?.logs ?? [])) {
    const error = appendLog(process, log, '');
    if (error !== undefined) fail(`unable to open file '${log}': ${errnoMessage(error)}`);
  }
  return config;
}

function leaveRoot(process: Process): void {
  const uid = Number(process.env['ENVOY_UID'] || envoyId);
  const gid = Number(process.env['ENVOY_GID'] || envoyId);
  if (process.identity.uid === 0 && uid > 0)
    process.changeUser('envoy', { uid, gid, groups: [gid] });
}

function release(minor: number): TagDefinition {
  const program: Program = {
    name: 'envoy',
    onSigterm: 'handler',
    becomes: otherCommand('envoy'),
    start(process) {
      // The entry point changes the user since 1.15.
      if (leaveEntryPoint(process, 'envoy') && minor >= 15) leaveRoot(process);
      reportEnvironment(process, envoyVariables);
      const path = readFlags(process, 'envoy', { flags }, process.args.slice(1)).get('path') ?? '';
      try {
        return new EnvoyServer(process, loadConfig(process, path));
      } catch (problem) {
        if (!(problem instanceof ParseError)) throw problem;
        const text = `error initializing config '${path}': ${problem.message}`;
        process.printError(`${logLine(process, 'critical', text)}\n`);
        process.end(1);
        return {};
      }
    },
  };
  return { programs: { '/docker-entrypoint.sh': program, '/usr/local/bin/envoy': program } };
}

export const envoy = defineImage({
  ...ubuntu.tags['22.04'],
  repository: 'envoyproxy/envoy',
  yieldsToStandIn: true,
  userLand: 'ubuntu',
  sizeBytes: 60 * MB,
  memoryBytes: 16 * MB,
  entrypoint: ['/docker-entrypoint.sh'],
  command: ['envoy', '-c', defaultPath],
  files: {
    ...ubuntu.tags['22.04']?.files,
    ...withAccount('envoy', envoyId),
    [defaultPath]: defaultConfig,
  },
  tags: { 'v1.14.1': release(14), 'v1.31-latest': release(31) },
  missingTags: ['latest'],
  unlistedTag(tag) {
    const minor = /^v1\.(1[4-9]|2\d|3[0-7])(\.1?\d|-latest)$/.exec(tag)?.[1];
    return minor === undefined ? undefined : release(Number(minor));
  },
});
