/** The entry point of the official PostgreSQL image: it prepares the directories and runs initdb once. */
import { errnoMessage } from '../../host/files/errno.ts';
import type { Process, Program } from '../../host/index.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import type { Coroutine } from '../../kernel/index.ts';
import {
  catchStartError,
  creationError,
  findAccount,
  leaveEntryPoint,
  makeDirectories,
  otherCommand,
  readVariable,
  requireOwner,
  StartError,
  switchUser,
} from '../entry-point.ts';
import { runInitScripts } from './init-scripts.ts';
import { socketFolder } from './postgres-configuration.ts';
import { databasesFile, rolesFile } from './postgres-dialect.ts';
import { majorVersion, PostgresServer } from './postgres-server.ts';
import { postgresVariables } from './postgres-settings.ts';
import { Databases } from './sql/tables.ts';
import { zoneNameOf } from '../../host/processes/local-time.ts';
import { compute } from '../../host/cpu/compute.ts';
import { hasCorrection } from '../../lib/corrections.ts';

export const postgresHome = '/var/lib/postgresql';

const uninitialized = `Error: Database is uninitialized and superuser password is not specified.
       You must specify POSTGRES_PASSWORD to a non-empty value for the
       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".

       You may also use "POSTGRES_HOST_AUTH_METHOD=trust" to allow all
       connections without a password. This is *not* recommended.

       See PostgreSQL documentation about "trust":
       https://www.postgresql.org/docs/current/auth-trust.html`;

/** @param build `16.9 (Debian 16.9-1.pgdg120+1)`. */
export const postgresProgram = (build: string): Program => ({
  name: 'postgres',
  onSigterm: 'handler',
  becomes: otherCommand('postgres'),
  main: (process) => catchStartError(process, run(process, build)),
});

/** The entry point under its second path, /docker-entrypoint.sh, which old images have. */
export const rootEntryPoint = (build: string): Program => ({
  ...postgresProgram(build),
  *main(process: Process) {
    if (hasCorrection(process.machine, 'postgresRootEntryPoint'))
      return yield* catchStartError(process, run(process, build));
    process.printError('/docker-entrypoint.sh: No such file or directory\n');
    return 127;
  },
});

function* run(process: Process, build: string): Coroutine<number> {
  const isEntryPoint = leaveEntryPoint(process, 'postgres');
  if (process.args.some((word) => word === '-V' || word === '--version')) {
    process.print(`postgres (PostgreSQL) ${build}\n`);
    return 0;
  }
  const server = new PostgresServer(process, build);
  if (isEntryPoint) yield* prepare(process, server);
  return yield* server.run();
}

function* prepare(process: Process, server: PostgresServer): Coroutine {
  const variable = (name: string) =>
    readVariable(
      process,
      name,
      () => `error: both ${name} and ${name}_FILE are set (but are exclusive)`,
    );
  const password = variable('POSTGRES_PASSWORD') ?? '';
  const user = variable('POSTGRES_USER') ?? 'postgres';
  const database = variable('POSTGRES_DB') ?? user;
  const folder = (process.env['PGDATA'] ?? '').replace(/(.)\/$/, '$1');
  reportNotSimulated(
    process,
    postgresVariables,
    Object.entries({ TZ: zoneNameOf(process) ?? 'UTC', ...process.env }),
  );
  createDirectories(process, folder);
  if (process.identity.uid === 0) {
    requireOwner(process, 'postgres', [folder, socketFolder]);
    switchUser(process, 'postgres');
    createDirectories(process, folder);
  }
  const { files } = process;
  if (!files.isUnreadable(folder) && files.read(`${folder}/PG_VERSION`) !== undefined) {
    process.print(
      '\nPostgreSQL Database directory appears to contain a database; Skipping initialization\n\n',
    );
    return yield* compute(process, 150);
  }
  if (folder === `${postgresHome}/${majorVersion(server.build)}/docker`) refuseOldLayout(process);
  const method = process.env['POSTGRES_HOST_AUTH_METHOD'] || 'scram-sha-256';
  if (password === '' && method !== 'trust') throw new StartError(uninitialized);
  checkDataDirectory(process, folder);
  yield* compute(process, 2500);
  // Another server may have started on the same volume.
  checkIsEmpty(process, folder);
  initializeCluster(process, folder, server.build, method);
  files.write(rolesFile(folder), JSON.stringify([[user, password]]), 0o600);
  const { databases } = server.startTemporary();
  if (!databases.all.has(database)) {
    databases.all.set(database, new Map());
    databases.save();
    process.print('CREATE DATABASE\n\n\n');
  }
  const resolved = { POSTGRES_USER: user, POSTGRES_DB: database, POSTGRES_PASSWORD: password };
  yield* runInitScripts(process, {
    env: { PGPASSWORD: password, ...process.env, ...resolved, PGHOST: '' },
    client: (path) => ['psql', '-v', 'ON_ERROR_STOP=1', '-U', user, '-d', database, '-f', path],
    log: (text) => process.print(`${text}\n`),
  });
  process.print('\nPostgreSQL init process complete; ready for start up.\n\n');
}

/** Fails if a volume has another version's data, or is mounted where versions before 18 need it. */
function refuseOldLayout({ files }: Process): void {
  const oldFolder = `${postgresHome}/data`;
  const versioned = (files.list(postgresHome) ?? []).map(
    (name) => `${postgresHome}/${name}/docker`,
  );
  const found = [postgresHome, oldFolder, ...versioned].filter((path) =>
    files.read(`${path}/PG_VERSION`),
  );
  if (found.length === 0 && !files.isMountPoint(oldFolder)) return;
  throw new StartError(`Error: in 18+, these Docker images are configured to store database data in a
       format which is compatible with "pg_ctlcluster" (specifically, using
       major-version-specific directory names).

       Counter to that, there appears to be PostgreSQL data in:
         ${found.join(' ') || `${oldFolder} (unused mount/volume)`}

kubarium: mount the volume at ${postgresHome}. Data of an earlier major version needs that version's image.`);
}

/** The script ignores errors of chmod here, but prints them. */
function createDirectories(process: Process, folder: string): void {
  const { files } = process;
  makeDirectories(process, [folder]);
  files.makeDirectory(socketFolder);
  for (const [path, mode] of [
    [folder, 0o700],
    [socketFolder, 0o3775],
  ] as const) {
    const error = files.setAttributes(path, { mode });
    if (error !== undefined)
      process.printError(`chmod: changing permissions of '${path}': ${errnoMessage(error)}\n`);
  }
}

/** The checks that initdb makes before it writes anything. */
function checkDataDirectory(process: Process, folder: string): void {
  const { files, identity } = process;
  const account = findAccount(process, String(identity.uid));
  // For an unknown user, the script writes a passwd file to /tmp.
  const tmpError = account === undefined ? creationError(process, '/tmp') : undefined;
  if (tmpError !== undefined)
    throw new StartError(
      `mktemp: failed to create file via template '/tmp/tmp.XXXXXXXXXX': ${errnoMessage(tmpError)}`,
    );
  process.print(
    `The files belonging to this database system will be owned by user "${account?.name ?? 'postgres'}".\n` +
      'This user must also own the server process.\n\n',
  );
  if (files.isUnreadable(folder))
    throw new StartError(
      `initdb: error: could not access directory "${folder}": Permission denied`,
    );
  checkIsEmpty(process, folder);
  const error = files.setAttributes(folder, { mode: 0o700 });
  if (error !== undefined)
    throw new StartError(
      `initdb: error: could not change permissions of directory "${folder}": ${errnoMessage(error)}`,
    );
}

function checkIsEmpty({ files }: Process, folder: string): void {
  const names = files.list(folder) ?? [];
  if (names.length === 0) return;
  const isOfMountPoint = names.every((name) => name === 'lost+found' || name.startsWith('.'));
  const found = names.includes('lost+found')
    ? 'lost+found directory'
    : 'dot-prefixed/invisible file';
  throw new StartError(
    `initdb: error: directory "${folder}" exists but is not empty\n` +
      (isOfMountPoint
        ? `initdb: detail: It contains a ${found}, perhaps due to it being a mount point.\n` +
          'initdb: hint: Do not keep the data at the top of a mounted volume.\n' +
          'Put it into a subdirectory.'
        : `initdb: hint: A new database needs an empty directory. Empty "${folder}", or choose another one.`),
  );
}

function initializeCluster(process: Process, folder: string, build: string, method: string): void {
  const { files } = process;
  for (const name of ['base', 'global', 'pg_wal']) files.makeDirectory(`${folder}/${name}`);
  files.write(`${folder}/PG_VERSION`, `${majorVersion(build)}\n`);
  files.write(
    `${folder}/postgresql.conf`,
    "listen_addresses = '*'\nmax_connections = 100\nshared_buffers = 128MB\n",
  );
  files.write(
    `${folder}/pg_hba.conf`,
    `local all all trust\nhost all all 127.0.0.1/32 trust\nhost all all all ${method}\n`,
  );
  const databases = new Databases(files, databasesFile(folder));
  for (const name of ['postgres', 'template0', 'template1']) databases.all.set(name, new Map());
  databases.save();
  process.print(
    `fixing permissions on existing directory ${folder} ... ok\ncreating subdirectories ... ok\n` +
      'selecting default max_connections ... 100\nselecting default shared_buffers ... 128MB\n' +
      'creating configuration files ... ok\nrunning bootstrap script ... ok\n' +
      'performing post-bootstrap initialization ... ok\nsyncing data to disk ... ok\n\n\n' +
      `Success. You can now start the database server using:\n\n    pg_ctl -D ${folder} -l logfile start\n\n`,
  );
}
