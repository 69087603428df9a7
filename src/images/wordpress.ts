/**
 * WordPress on Apache. It copies itself into its volume, and shows only an error without its
 * database.
 */
import type { Connection, Process, Program } from '../host/index.ts';
import { Inbox, take } from '../host/index.ts';
import { type HttpRequest, type HttpResponse, httpResponse } from '../host/net/http.ts';
import { resolve } from '../host/net/resolver.ts';
import type { Coroutine } from '../kernel/index.ts';
import { errnoMessage } from '../host/files/errno.ts';
import { debianApacheImage, startDebianApache } from './apache/debian.ts';
import { changeOwner, isEntryPoint } from './entry-point.ts';
import { wordpressVariables } from './settings.ts';
import { tagged, tagsMatching } from './releases.ts';
import { defineImage, type TagDefinition } from './define-image.ts';
import { pathOf, sendResponse } from './http-server.ts';
import { commonLogTime } from './log-times.ts';
import { connectSql } from './databases/sql/wire.ts';
import { reportEnvironment } from './environment.ts';

const MB = 1_000_000;
const home = '/var/www/html';

interface QueuedRequest {
  readonly request: HttpRequest;
  readonly connection: Connection;
}

const wordpressProgram = (version: string): Program => ({
  name: 'apache2',
  onSigterm: 'handler',
  becomes: ([, ...words]) => (/^apache2/.test(words[0] ?? 'apache2') ? undefined : words),
  start: (process) => {
    const problem = isEntryPoint(process) ? install(process) : undefined;
    if (problem !== undefined) {
      process.printError(`${problem}\n`);
      process.end(problem.startsWith('tar') ? 2 : 1);
      return {};
    }
    const visits = new Inbox<QueuedRequest>();
    const daemon = startDebianApache(
      process,
      '2.4.57 (Debian) PHP/8.2.8',
      (request, connection) => {
        visits.push({ request, connection });
        return undefined;
      },
    );
    if (!process.isRunning) return daemon;
    process.machine.spawn({
      program: { name: 'apache2', main: (worker) => serve(worker, process, visits, version) },
      args: ['apache2', '-DFOREGROUND'],
      parent: process,
      user: 'www-data',
      stdout: process.stdout,
      stderr: process.stderr,
    });
    return daemon;
  },
});

/** Copies WordPress into its volume, as the entry point does. Returns the error if it cannot. */
function install(process: Process): string | undefined {
  const { files, env } = process;
  reportEnvironment(process, wordpressVariables);
  if (files.read(`${home}/index.php`) === undefined) {
    process.printError(`WordPress not found in ${home} - copying now...\n`);
    const error = files.write(
      `${home}/index.php`,
      "<?php\nrequire __DIR__ . '/wp-blog-header.php';\n",
    );
    const failed = '\ntar: Exiting with failure status due to previous errors';
    if (error !== undefined)
      return `tar: ./index.php: Cannot open: ${errnoMessage(error)}${failed}`;
    files.makeDirectory(`${home}/wp-content`);
    const copied = [`${home}/index.php`, `${home}/wp-content`];
    if (process.identity.uid === 0 && changeOwner(process, 'www-data', copied).length > 0)
      return `tar: ./index.php: Cannot change ownership to uid 33, gid 33: Operation not permitted${failed}`;
    process.printError(`Complete! WordPress has been successfully copied to ${home}\n`);
  }
  const configuration = `${home}/wp-config.php`;
  if (env['WORDPRESS_DB_HOST'] === undefined || files.read(configuration) !== undefined)
    return undefined;
  process.printError(
    "No 'wp-config.php' found in /var/www/html, but 'WORDPRESS_...' variables supplied; copying 'wp-config-docker.php'\n",
  );
  const error = files.write(configuration, '<?php\n');
  return error && `/usr/local/bin/docker-entrypoint.sh: wp-config.php: ${errnoMessage(error)}`;
}

function* serve(
  worker: Process,
  master: Process,
  visits: Inbox<QueuedRequest>,
  version: string,
): Coroutine<number> {
  for (;;) {
    const visit = yield* take(visits);
    if (visit === undefined) return 0;
    const { request, connection } = visit;
    const hasDatabase = yield* canReachDatabase(worker);
    const response = hasDatabase ? page(request, version) : noDatabase;
    sendResponse(connection, request, response);
    master.print(
      `${connection.remote.ip} - - [${commonLogTime(worker)}] "${request.method} ${request.path} HTTP/1.1" ` +
        `${response.status} ${response.body.length} "-" "${request.headers['user-agent'] ?? '-'}"\n`,
    );
  }
}

function* canReachDatabase(process: Process): Coroutine<boolean> {
  const setting = (name: string): string | undefined => {
    const path = process.env[`WORDPRESS_DB_${name}_FILE`];
    return path === undefined
      ? process.env[`WORDPRESS_DB_${name}`]
      : process.files.read(path)?.trimEnd();
  };
  const [host = 'mysql', port = '3306'] = (setting('HOST') ?? 'mysql').split(':');
  const ip = yield* resolve(process, host);
  if (ip === undefined) return false;
  const line = yield* connectSql(
    process,
    { ip, port: Number(port) },
    {
      type: 'sql-login',
      user: setting('USER') ?? 'example username',
      password: setting('PASSWORD') ?? 'example password',
      database: setting('NAME') ?? 'wordpress',
    },
  );
  if (typeof line === 'string') return false;
  line.close();
  return line.ready.type === 'sql-ready';
}

const html = {
  Server: 'Apache/2.4.57 (Debian)',
  'X-Powered-By': 'PHP/8.2.8',
  'Content-Type': 'text/html; charset=UTF-8',
};

const document = (title: string, body: string): string =>
  `<!DOCTYPE html>\n<html lang="en-US">\n<head>\n\t<title>${title}</title>\n</head>\n<body>\n\t${body}\n</body>\n</html>\n`;

const noDatabase: HttpResponse = httpResponse(
  500,
  document('Database Error', '<h1>Error establishing a database connection</h1>'),
  html,
);

/** WordPress is not installed yet, so every path redirects to the installer. */
function page(request: HttpRequest, version: string): HttpResponse {
  if (pathOf(request).endsWith('/install.php')) {
    const body =
      `<h1>Welcome</h1>\n\t<p class="step">WordPress ${version}</p>\n\t` +
      '<p>WordPress has reached its database. Kubarium does not simulate its installer.</p>';
    return httpResponse(200, document('WordPress &rsaquo; Installation', body), html);
  }
  return httpResponse(302, '', {
    ...html,
    Location: `http://${request.headers['host'] ?? ''}/wp-admin/install.php`,
  });
}

const tag = (version: string): TagDefinition => ({
  programs: { '/usr/local/bin/docker-entrypoint.sh': wordpressProgram(version) },
});

export const wordpress = defineImage({
  repository: 'wordpress',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['apache2-foreground'],
  workingDir: home,
  ...debianApacheImage(),
  volumes: [home],
  sizeBytes: 246 * MB,
  layers: 21,
  ports: [80],
  userLand: 'debian',
  memoryBytes: 40 * MB,
  cpu: { startMs: 500, requestMs: 40 },
  tags: {
    '4.8-apache': tag('4.8.3'),
    '6.2.1-apache': tag('6.2.1'),
    '6': tag('6.8.1'),
    '6.8': tag('6.8.1'),
    apache: tag('6.8.1'),
    latest: tag('6.8.1'),
  },
  laterTags: () => ({
    ...tagged('6 6.9', tag('6.9')),
    ...tagged('7.0', tag('7.0')),
    ...tagged('7 7.1 7-apache 7.1-apache apache latest', tag('7.1')),
  }),
  unlistedTag: tagsMatching(
    /^(([4-6](\.\d(\.\d)?)?|7(\.[01](\.\d)?)?)(-php[578]\.\d)?|php[578]\.\d)(-apache)?$/,
    (version) => tag(version.replace(/\.0$/, '') || '6.8.1'),
  ),
});
