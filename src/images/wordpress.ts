/**
 * WordPress on Apache. It copies itself into its volume, and shows only an error without its
 * database.
 */
import type { Connection, Process, Program } from '../host/index.ts';
import { Inbox, take } from '../host/index.ts';
import { type HttpRequest, type HttpResponse, httpResponse } from '../host/net/http.ts';
import { resolve } from '../host/net/resolver.ts';
import type { Coroutine } from '../kernel/index.ts';
import { defineImage, type TagDefinition } from './define-image.ts';
import { pathOf, serveHttp } from './http-server.ts';
import { apacheTime, commonLogTime } from './log-times.ts';
import { connectSql } from './databases/sql/wire.ts';

const MB = 1_000_000;
const home = '/var/www/html';

interface QueuedRequest {
  readonly request: HttpRequest;
  readonly connection: Connection;
}

const wordpressProgram = (version: string): Program => ({
  name: 'apache2',
  start: (process) => {
    if (process.files.read(`${home}/index.php`) === undefined) {
      process.printError(`WordPress not found in ${home} - copying now...\n`);
      process.files.makeDirectory(`${home}/wp-content`);
      process.files.write(`${home}/index.php`, "<?php\nrequire __DIR__ . '/wp-blog-header.php';\n");
      process.printError(`Complete! WordPress has been successfully copied to ${home}\n`);
    }
    if (process.env['WORDPRESS_DB_HOST'] !== undefined) {
      process.files.write(`${home}/wp-config.php`, '<?php\n');
      process.printError(
        "No 'wp-config.php' found in /var/www/html, but 'WORDPRESS_...' variables supplied; copying 'wp-config-docker.php'\n",
      );
    }
    const visits = new Inbox<QueuedRequest>();
    process.machine.spawn({
      program: { name: 'apache2', main: (worker) => serve(worker, process, visits, version) },
      args: ['apache2', '-DFOREGROUND'],
      parent: process,
      user: 'www-data',
      stdout: process.stdout,
      stderr: process.stderr,
    });
    serveHttp(process, 80, (request, connection) => {
      visits.push({ request, connection });
      return undefined;
    });
    process.printError(
      `[${apacheTime(process.site.clock)}] [mpm_prefork:notice] [pid 1] AH00163: Apache/2.4.57 (Debian) ` +
        'PHP/8.2.8 configured -- resuming normal operations\n',
    );
    return {
      signal: (signal) => {
        if (signal === 'SIGTERM' || signal === 'SIGINT') process.end(0);
        return signal === 'SIGTERM' || signal === 'SIGINT';
      },
    };
  },
});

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
    connection.send(response, `${response.status} ${response.reason}`);
    master.print(
      `${connection.remote.ip} - - [${commonLogTime(worker.site.clock)}] "${request.method} ${request.path} HTTP/1.1" ` +
        `${response.status} ${response.body.length} "-" "${request.headers['user-agent'] ?? '-'}"\n`,
    );
  }
}

function* canReachDatabase(process: Process): Coroutine<boolean> {
  const { env } = process;
  const [host = 'mysql', port = '3306'] = (env['WORDPRESS_DB_HOST'] ?? 'mysql').split(':');
  const ip = yield* resolve(process, host);
  if (ip === undefined) return false;
  const line = yield* connectSql(
    process,
    { ip, port: Number(port) },
    {
      type: 'sql-login',
      user: env['WORDPRESS_DB_USER'] ?? 'example username',
      password: env['WORDPRESS_DB_PASSWORD'] ?? 'example password',
      database: env['WORDPRESS_DB_NAME'] ?? 'wordpress',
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
    const body = `<h1>Welcome</h1>\n\t<p class="step">WordPress ${version}</p>`;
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
  sizeBytes: 246 * MB,
  layers: 21,
  ports: [80],
  userLand: 'debian',
  memoryBytes: 40 * MB,
  tags: {
    '4.8-apache': tag('4.8.3'),
    '6.2.1-apache': tag('6.2.1'),
    '6': tag('6.8.1'),
    '6.8': tag('6.8.1'),
    apache: tag('6.8.1'),
    latest: tag('6.8.1'),
  },
});
