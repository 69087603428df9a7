/**
 * MySQL and MariaDB, with a small SQL (sql/session.ts).
 *
 * Simplified (Container images; note podLimit): MySQL and MariaDB understand a small subset of SQL, and have no
 * replication. `SHOW VARIABLES` shows a setting as it was written, even if it has no effect.
 */
import { defineImage, type TagDefinition } from '../define-image.ts';
import { mariadbHealthCheck, mysqlAdmin, mysqlClient } from './mysql-client.ts';
import { mysqlProgram } from './mysql-entry-point.ts';
import type { MysqlFlavor } from './mysql-versions.ts';
import { withAccount } from '../user-lands.ts';
import { aliasTags, releaseTags, tagsMatching } from '../releases.ts';
import { cpuCosts } from '../cpu-costs.ts';

const MB = 1_000_000;

const tag = (flavour: MysqlFlavor, sizeBytes: number): TagDefinition => {
  const server = mysqlProgram(flavour);
  const [mysql, mysqladmin] = [mysqlClient(flavour.version), mysqlAdmin(flavour.version)];
  const own =
    flavour.name === 'MySQL'
      ? { '/usr/sbin/mysqld': server, '/usr/bin/mysql': mysql, '/usr/bin/mysqladmin': mysqladmin }
      : {
          '/usr/sbin/mariadbd': server,
          '/usr/bin/mariadb': mysql,
          '/usr/local/bin/healthcheck.sh': mariadbHealthCheck,
          '/usr/bin/mariadb-admin': mysqladmin,
          // MariaDB 11 and later have only the new command names.
          ...(Number.parseInt(flavour.version, 10) < 11
            ? { '/usr/bin/mysql': mysql, '/usr/bin/mysqladmin': mysqladmin }
            : {}),
        };
  return {
    sizeBytes,
    cpu: cpuCosts.database,
    programs: { '/usr/local/bin/docker-entrypoint.sh': server, ...own },
  };
};

const mysqlRelease = (version: string): TagDefinition => {
  const isOld = version.startsWith('5');
  const banner = `MySQL Community Server${isOld ? ' (GPL)' : ' - GPL'}`;
  return tag({ name: 'MySQL', version, banner }, (isOld ? 137 : 233) * MB);
};

const mariadbRelease = (version: string): TagDefinition =>
  tag(
    { name: 'MariaDB', version: `${version}-MariaDB`, banner: 'mariadb.org binary distribution' },
    122 * MB,
  );

/** Returns the files of both images. `configuration` is the path of the main option file. */
const layout = (configuration: string, folders: readonly string[]): TagDefinition => ({
  files: {
    ...withAccount('mysql', 999),
    ...Object.fromEntries(folders.map((name) => [`/etc/mysql/${name}/`, ''])),
    [configuration]: `[mysqld]\nskip-name-resolve\nuser=mysql\n\n${folders.map((name) => `!includedir /etc/mysql/${name}/\n`).join('')}`,
    '/docker-entrypoint-initdb.d/': '',
    '/var/lib/mysql/': '',
    '/run/mysqld/': '',
  },
  owners: { '/var/lib/mysql': 999, '/run/mysqld': 999 },
  modes: { '/var/lib/mysql': 0o1777, '/run/mysqld': 0o1777 },
  volumes: ['/var/lib/mysql'],
});

export const mysqlImage = defineImage({
  repository: 'mysql',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['mysqld'],
  ...layout('/etc/my.cnf', ['conf.d']),
  layers: 10,
  ports: [3306],
  userLand: 'debian-slim',
  tags: {
    ...releaseTags({ '5.6': 51, '5.7': 44, '8.0': 42, '8.4': 5, '9.3': 0 }, mysqlRelease),
    '8': mysqlRelease('8.4.5'),
    lts: mysqlRelease('8.4.5'),
    latest: mysqlRelease('9.3.0'),
  },
  laterTags: () => ({
    ...releaseTags(
      { '8.0': 46, '8.4': 11, '9.4': 0, '9.5': 0, '9.6': 0, '9.7': 2, '26.7': 0 },
      mysqlRelease,
    ),
    ...aliasTags({ lts: '9.7.2', latest: '26.7.0' }, mysqlRelease),
  }),
  unlistedTag: tagsMatching(/^(8\.[1-3]|9\.[0-2])(\.0)?$|^9\.0\.1$/, mysqlRelease),
});

export const mariadb = defineImage({
  repository: 'mariadb',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['mariadbd'],
  ...layout('/etc/mysql/my.cnf', ['mariadb.conf.d', 'conf.d']),
  layers: 8,
  ports: [3306],
  userLand: 'debian-slim',
  tags: {
    ...releaseTags({ '10.5': 28, '10.6': 21, '10.11': 11, '11.4': 5, '11.7': 2 }, mariadbRelease),
    latest: mariadbRelease('11.7.2'),
  },
  laterTags: () => ({
    ...releaseTags({ '10.6': 28, '10.11': 18, '11.4': 12, '11.8': 8, '12.3': 2 }, mariadbRelease),
    ...aliasTags({ lts: '12.3.2', latest: '12.3.2' }, mariadbRelease),
  }),
  unlistedTag: tagsMatching(/^(10\.([1-9]|10)|11\.[0-6]|12\.[0-2])(\.[1-3]?\d)?$/, mariadbRelease),
});
