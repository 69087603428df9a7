/**
 * The Redis images.
 *
 * Simplified (Container images; note podLimit): Redis has only strings and lists, in one database.
 */
import { isCapable, type Process, type Program } from '../../host/index.ts';
import { defineImage, type TagDefinition } from '../define-image.ts';
import {
  changeOwner,
  leaveEntryPoint,
  otherCommand,
  reportStartError,
  requireOwner,
  switchUser,
} from '../entry-point.ts';
import { aliasTags, onCurrentSystem, releaseTags } from '../releases.ts';
import { withAccount } from '../user-lands.ts';
import { redisCli } from './redis-cli.ts';
import { redisVariables } from './redis-settings.ts';
import { RedisServer } from './redis-server.ts';
import { reportEnvironment } from '../environment.ts';

const MB = 1_000_000;
const defaultPort = 6379;

const server = (version: string): Program => ({
  name: 'redis-server',
  onSigterm: 'handler',
  becomes: otherCommand('redis-server'),
  start: (process) => {
    try {
      if (leaveEntryPoint(process, 'redis-server') && process.identity.uid === 0)
        dropPrivileges(process, version);
      if (!/^(-v|--version)$/.test(process.args[1] ?? ''))
        return new RedisServer(process, version).start();
      process.print(`Redis server v=${version} sha=00000000:0 malloc=jemalloc-5.3.0 bits=64\n`);
      process.end(0);
    } catch (problem) {
      process.end(reportStartError(process, problem));
    }
    return {};
  },
});

/** Gives the working directory to the user redis, and becomes that user. */
function dropPrivileges(process: Process, version: string): void {
  reportEnvironment(process, redisVariables);
  if (version < '8') requireOwner(process, 'redis', ['.']);
  // The entry point of Redis 8 stays root if it may not change its user.
  else if (!isCapable(process.identity, 'SETUID') || !isCapable(process.identity, 'SETGID')) return;
  else changeOwner(process, 'redis', ['.']);
  switchUser(process, 'redis');
}

const layout: TagDefinition = {
  workingDir: '/data',
  files: {
    ...withAccount('redis', 999),
    '/data/': '',
  },
  owners: { '/data': 999 },
  volumes: ['/data'],
};

const tag = (version: string, sizeBytes: number): TagDefinition => ({
  sizeBytes,
  env: { REDIS_VERSION: version },
  programs: {
    '/usr/local/bin/docker-entrypoint.sh': server(version),
    '/usr/local/bin/redis-server': server(version),
    '/usr/local/bin/redis-cli': redisCli(version),
  },
});

/** Compressed megabytes by major version: on Debian, on Alpine. */
const megabytes: Readonly<Record<string, readonly [number, number]>> = {
  3: [35, 9],
  4: [35, 10],
  5: [37, 11],
  6: [43.1, 12],
  7: [48, 17.3],
  8: [50.2, 29.5],
};

function release(version: string, ending: string): TagDefinition {
  const [plain, small] = megabytes[version[0] ?? ''] ?? [0, 0];
  return ending === '-alpine'
    ? { ...tag(version, small * MB), userLand: 'alpine' }
    : tag(version, plain * MB);
}

export const redis = defineImage({
  repository: 'redis',
  layers: 7,
  entrypoint: ['docker-entrypoint.sh'],
  command: ['redis-server'],
  ports: [defaultPort],
  userLand: 'debian-slim',
  ...layout,
  startMs: 50,
  memoryBytes: 9 * MB,
  tags: {
    ...releaseTags(
      {
        '3.0': 7,
        '3.2': 12,
        '4.0': 14,
        '5.0': 14,
        '6.0': 20,
        '6.2': 18,
        '7.0': 15,
        '7.2': 8,
        '7.4': 3,
        '8.0': 2,
      },
      release,
      ['', '-alpine'],
    ),
    alpine: release('8.0.2', '-alpine'),
    latest: tag('8.0.2', 50.2 * MB),
  },
  laterTags: () => ({
    ...releaseTags({ '6.2': 24, '7.2': 16, '7.4': 11, '8.0': 6, '8.2': 9 }, release, [
      '',
      '-alpine',
    ]),
    ...releaseTags({ '8.4': 6, '8.6': 6, '8.8': 2, '8.10': 1 }, onCurrentSystem(release), [
      '',
      '-alpine',
    ]),
    ...aliasTags({ latest: '8.10.1' }, onCurrentSystem(release), ['', '-alpine']),
  }),
});

/** The guestbook's leader. */
export const guestbookLeader = defineImage({
  repository: 'registry.k8s.io/redis',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['redis-server'],
  ports: [defaultPort],
  userLand: 'debian-slim',
  ...layout,
  memoryBytes: 9 * MB,
  tags: {
    e2e: tag('2.8.19', 35 * MB),
    latest: {
      ...tag('6.0.5', 38.6 * MB),
      digest: 'sha256:cb111d1bd870a6a471385a4a69ad17469d326e9dd91e0e455350cacf36e1b3ee',
    },
  },
});

/** The guestbook's followers: servers that copy from `redis-leader`. */
export const guestbookFollower = defineImage({
  repository: 'us-docker.pkg.dev/google-samples/containers/gke/gb-redis-follower',
  command: ['redis-server', '--replicaof', 'redis-leader', '6379'],
  ports: [defaultPort],
  userLand: 'debian-slim',
  ...layout,
  memoryBytes: 9 * MB,
  tags: { v2: tag('6.0.5', 38.6 * MB) },
});
