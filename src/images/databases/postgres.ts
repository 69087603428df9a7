/**
 * PostgreSQL, with a small SQL (sql/session.ts).
 *
 * Simplified (Container images): PostgreSQL understands a small subset of SQL. Two servers on one
 * data directory overwrite each other's changes, but do not corrupt the files.
 */
import { defineImage, type TagDefinition } from '../define-image.ts';
import { pgIsReady, psql } from './postgres-client.ts';
import { postgresProgram } from './postgres-entry-point.ts';
import { withAccount } from '../user-lands.ts';

const MB = 1_000_000;

/** The last patch of each major version. */
const counts: Readonly<Record<string, number>> = {
  10: 23,
  11: 22,
  12: 22,
  13: 21,
  14: 18,
  15: 13,
  16: 9,
  17: 5,
};

const dataFolder = '/var/lib/postgresql/data';

const layout = (uid: number): TagDefinition => ({
  files: {
    ...withAccount('postgres', uid),
    '/docker-entrypoint-initdb.d/': '',
    '/var/lib/postgresql/data/': '',
    '/run/postgresql/': '',
  },
  owners: { '/var/lib/postgresql': uid, [dataFolder]: uid, '/run/postgresql': uid },
  modes: { '/var/lib/postgresql': 0o1777, [dataFolder]: 0o1777, '/run/postgresql': 0o3777 },
});
const [debianLayout, alpineLayout] = [layout(999), layout(70)];

function release(version: string, isAlpine: boolean): TagDefinition {
  const server = postgresProgram(isAlpine ? version : `${version} (Debian ${version}-1.pgdg120+1)`);
  return {
    ...(isAlpine ? alpineLayout : debianLayout),
    sizeBytes: (isAlpine ? 108 : 155) * MB,
    userLand: isAlpine ? 'alpine' : 'debian-slim',
    env: { PG_MAJOR: version.split('.')[0] ?? '', PGDATA: dataFolder },
    programs: {
      '/usr/local/bin/docker-entrypoint.sh': server,
      '/usr/local/bin/postgres': server,
      '/usr/local/bin/psql': psql(version),
      '/usr/local/bin/pg_isready': pgIsReady,
    },
  };
}

function tags(): Record<string, TagDefinition> {
  const all: Record<string, TagDefinition> = {
    '9.6': release('9.6.24', false),
    latest: release('17.5', false),
    alpine: release('17.5', true),
  };
  for (const [major, last] of Object.entries(counts)) {
    for (const ending of ['', '-alpine']) {
      const isAlpine = ending === '-alpine';
      for (let minor = 0; minor <= last; minor++)
        all[`${major}.${minor}${ending}`] = release(`${major}.${minor}`, isAlpine);
      all[major + ending] = release(`${major}.${last}`, isAlpine);
    }
  }
  return all;
}

export const postgres = defineImage({
  repository: 'postgres',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['postgres'],
  stopSignal: 'SIGINT',
  layers: 14,
  ports: [5432],
  volumes: [dataFolder],
  memoryBytes: 28 * MB,
  tags: tags(),
});
