/**
 * Servers that open their port, which is enough for probes and Services.
 *
 * Simplified (Container images; note portOnlyServer): memcached and RabbitMQ only accept connections.
 * They read no configuration file.
 */
import { anyAddress } from '../host/net/bind.ts';
import { defaultPath, type Process } from '../host/index.ts';
import { httpResponse } from '../host/net/http.ts';
import { showNote, reportNotSimulated } from '../host/notes/not-simulated.ts';
import { defineImage, type TagDefinition } from './define-image.ts';
import { isEntryPoint, requireOwner, StartError, switchUser } from './entry-point.ts';
import { serveHttp } from './http-server.ts';
import { parseOptions } from './options.ts';
import { tagged, tagsMatching, alpineVariant } from './releases.ts';
import { memcachedFlags, rabbitmqFiles, rabbitmqVariables } from './settings.ts';
import { withAccount } from './user-lands.ts';
import { listenOnHosts, serverPrograms } from './server-programs.ts';
import { reportEnvironment } from './environment.ts';

const MB = 1_000_000;

const listen = (process: Process, hosts: string, port: number): string | undefined =>
  listenOnHosts(process, hosts, port, {
    received: () => showNote(process, 'portOnlyServer', { program: process.program.name }),
  });

function startMemcached(process: Process, words: readonly string[]): void {
  const letters = `l=listen p=port m=memory-limit c=conn-limit t=threads I=max-item-size o=extended
    u=user U=udp-port v=verbose d=daemon S=enable-sasl M=disable-evictions`;
  const options = parseOptions(words, { flags: memcachedFlags, letters });
  if (options.invalid !== undefined) throw new StartError(`Illegal argument "${options.invalid}"`);
  reportNotSimulated(process, memcachedFlags, options.given);
  const port = Number(options.value('port') ?? 11_211);
  const error = listen(process, options.value('listen') ?? anyAddress, port);
  if (error !== undefined)
    throw new StartError(`failed to listen on TCP port ${port}: ${error}`, 71);
}

export const memcached = defineImage({
  repository: 'memcached',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['memcached'],
  user: 'memcache',
  files: withAccount('memcache', 11_211),
  sizeBytes: 33 * MB,
  layers: 6,
  ports: [11211],
  userLand: 'debian-slim',
  memoryBytes: 2 * MB,
  programs: serverPrograms('/usr/local/bin/memcached', startMemcached),
  tags: tagged('1.4.36 1.5 1.6 1.6.45 1.6-alpine alpine latest'),
  unlistedTag: tagsMatching(/^1(\.[4-6](\.[1-4]?\d)?)?(-alpine)?$/, alpineVariant),
});

const rabbitmqHome = '/var/lib/rabbitmq';

function startRabbitmq(process: Process): void {
  reportEnvironment(process, rabbitmqVariables, rabbitmqFiles);
  if (isEntryPoint(process) && process.identity.uid === 0) {
    requireOwner(process, 'rabbitmq', [rabbitmqHome]);
    switchUser(process, 'rabbitmq');
  }
  const cookie = `${rabbitmqHome}/.erlang.cookie`;
  const error = process.files.write(cookie, 'cookie', 0o600);
  if (error !== undefined)
    throw new StartError(`Failed to create cookie file '${cookie}': ${error.toLowerCase()}`);
  const port = Number(process.env['RABBITMQ_NODE_PORT'] ?? 5672);
  const refusal = listen(process, process.env['RABBITMQ_NODE_IP_ADDRESS'] ?? anyAddress, port);
  if (refusal !== undefined)
    throw new StartError(`Failed to start Ranch listener on port ${port} (${refusal})`);
}

function startRabbitmqWithManagement(process: Process): void {
  startRabbitmq(process);
  const page = "RabbitMQ's management interface is not simulated in Kubarium\n";
  serveHttp(process, 15_672, () => httpResponse(501, page));
}

const rabbitmqPath = '/opt/rabbitmq/sbin/rabbitmq-server';
const management: TagDefinition = {
  programs: serverPrograms(rabbitmqPath, startRabbitmqWithManagement),
};

export const rabbitmq = defineImage({
  repository: 'rabbitmq',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['rabbitmq-server'],
  sizeBytes: 105 * MB,
  layers: 10,
  ports: [5672],
  userLand: 'debian-slim',
  memoryBytes: 130 * MB,
  cpu: { startMs: 3_000 },
  startMs: 3000,
  files: { ...withAccount('rabbitmq', 999), '/var/lib/rabbitmq/': '' },
  owners: { [rabbitmqHome]: 999 },
  modes: { [rabbitmqHome]: 0o1777 },
  volumes: [rabbitmqHome],
  programs: serverPrograms(rabbitmqPath, startRabbitmq),
  env: { PATH: `/opt/rabbitmq/sbin:${defaultPath}` },
  tags: {
    ...tagged('3 3.13 4 4.0 4.1 4.2 4.3 latest'),
    ...tagged('4.0-management 4.1-management 4.2-management 4.3-management', management),
    '3-management': management,
    '4-management': management,
    management,
  },
  unlistedTag: tagsMatching(
    /^((3(\.([6-9]|1[0-3])(\.[12]?\d)?)?|4(\.[0-3](\.\d)?)?)(-management)?(-alpine)?|(management-)?alpine)$/,
    (version, ending) => ({
      ...alpineVariant(version, ending),
      ...(ending.includes('management') && management),
    }),
  ),
});
