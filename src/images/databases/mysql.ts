/**
 * MySQL and MariaDB, with a small SQL (sql/session.ts).
 *
 * Simplified (Container images): MySQL and MariaDB understand a small subset of SQL, and have no
 * replication.
 */
import { defineImage, type TagDefinition } from '../define-image.ts';
import { mysql, mysqladmin } from './mysql-client.ts';
import { type MysqlFlavor, mysqlServer } from './mysql-server.ts';
import { releaseTags } from '../releases.ts';

const MB = 1_000_000;

const tag = (flavour: MysqlFlavor, sizeBytes: number, memoryBytes: number): TagDefinition => {
  const server = mysqlServer(flavour);
  const own =
    flavour.name === 'MySQL'
      ? { '/usr/sbin/mysqld': server, '/usr/bin/mysql': mysql, '/usr/bin/mysqladmin': mysqladmin }
      : {
          '/usr/sbin/mariadbd': server,
          '/usr/bin/mariadb': mysql,
          '/usr/bin/mariadb-admin': mysqladmin,
          // MariaDB 11 and later have only the new command names.
          ...(Number.parseInt(flavour.version, 10) < 11
            ? { '/usr/bin/mysql': mysql, '/usr/bin/mysqladmin': mysqladmin }
            : {}),
        };
  return {
    sizeBytes,
    memoryBytes,
    programs: { '/usr/local/bin/docker-entrypoint.sh': server, ...own },
  };
};

const mysqlRelease = (version: string): TagDefinition => {
  const isOld = version.startsWith('5');
  const banner = `MySQL Community Server${isOld ? ' (GPL)' : ' - GPL'}`;
  return tag(
    { name: 'MySQL', version, banner },
    (isOld ? 137 : 233) * MB,
    (isOld ? 190 : 380) * MB,
  );
};

const mariadbRelease = (version: string): TagDefinition =>
  tag(
    { name: 'MariaDB', version: `${version}-MariaDB`, banner: 'mariadb.org binary distribution' },
    122 * MB,
    90 * MB,
  );

export const mysqlImage = defineImage({
  repository: 'mysql',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['mysqld'],
  layers: 10,
  ports: [3306],
  userLand: 'debian-slim',
  tags: {
    ...releaseTags({ '5.6': 51, '5.7': 44, '8.0': 42, '8.4': 5, '9.3': 0 }, mysqlRelease),
    '8': mysqlRelease('8.4.5'),
    lts: mysqlRelease('8.4.5'),
    latest: mysqlRelease('9.3.0'),
  },
});

export const mariadb = defineImage({
  repository: 'mariadb',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['mariadbd'],
  layers: 8,
  ports: [3306],
  userLand: 'debian-slim',
  tags: {
    ...releaseTags({ '10.5': 28, '10.6': 21, '10.11': 11, '11.4': 5, '11.7': 2 }, mariadbRelease),
    latest: mariadbRelease('11.7.2'),
  },
});
