/** Third-party tools that several courses deploy. */
import type { ImageDescription, ImageFields, PageRow } from '../described/description.ts';

const sameTags = (names: string): Record<string, ImageFields> =>
  Object.fromEntries(names.split(' ').map((name) => [name, {}]));

const field = (label: string, name: string, value = '', type = 'text'): string =>
  `<p><label>${label} <input type="${type}" name="${name}" value="${value}"></label></p>\n`;

const form = (button: string, ...fields: readonly string[]): string =>
  `<form method="post">\n${fields.join('')}<button>${button}</button>\n</form>\n`;

const page = (title: string, content: string): string =>
  `<title>${title}</title>\n<h1>${title}</h1>\n${content}`;

/** Reports each of the variables that is set. */
const unsupported = (...names: readonly string[]): readonly PageRow[] =>
  names.map((name) => ({ unless: { [name]: '|false' }, notSimulated: name }));

const mongosh = 'mongosh "$mongo" ${user:+-u "$user" -p "$ME_CONFIG_MONGODB_ADMINPASSWORD"} --eval';

/**
 * The entry point tries ten times to reach the host of the URL, even if another variable names the server.
 * See github.com/mongo-express/mongo-express-docker.
 */
const waitForMongo: readonly PageRow[] = [
  {
    unless: { ME_CONFIG_MONGODB_URL: '*,*' },
    run: `echo "$ME_CONFIG_MONGODB_URL" | sed -E 's,^[^/]*//([^/@]*@)?,,; s,/.*,,; /:/!s/$/:27017/'`,
    set: { awaited: '${result}' },
    log: 'Waiting for ${awaited}...',
  },
  ...[2, 3, 4, 5, 6, 7, 8, 9, 10].map((attempt) => ({
    if: { awaited: '?*' },
    call: 'tcp://${awaited}',
    set: { awaited: '' },
    onError: { log: `\${time} retrying to connect to \${awaited} (${attempt}/10)`, wait: '1s' },
  })),
];

const mongoExpress: ImageDescription = {
  image: 'mongo-express',
  tags: sameTags('latest 1 1.0 1.0.0 1.0.2'),
  base: 'node:18-alpine',
  size: '59M',
  memory: '60Mi',
  startCpu: '700ms',
  requestCpu: '5ms',
  workingDir: '/app',
  command: ['mongo-express'],
  env: { ME_CONFIG_MONGODB_URL: 'mongodb://mongo:27017' },
  defaults: {
    PORT: '8081',
    ME_CONFIG_BASICAUTH_USERNAME: 'admin',
    ME_CONFIG_BASICAUTH_PASSWORD: 'pass',
    ME_CONFIG_SITE_BASEURL: '/',
  },
  ports: ['${PORT}'],
  start: [
    ...unsupported(
      'ME_CONFIG_MONGODB_ADMINPASSWORD_FILE',
      'ME_CONFIG_BASICAUTH_PASSWORD_FILE',
      ...`MONGODB_AUTH_DATABASE MONGODB_AUTH_PASSWORD MONGODB_AUTH_USERNAME OPTIONS_EDITORTHEME OPTIONS_READONLY
      REQUEST_SIZE SITE_COOKIESECRET SITE_SESSIONSECRET SITE_SSL_CRT_PATH SITE_SSL_ENABLED SITE_SSL_KEY_PATH
      CONNECT_RETRIES`
        .split(/\s+/)
        .map((name) => `ME_CONFIG_${name}`),
    ),
    ...['ME_CONFIG_BASICAUTH_ENABLED', 'ME_CONFIG_MONGODB_ENABLE_ADMIN'].map((name) => ({
      if: { [name]: 'false' },
      notSimulated: `${name}=false`,
    })),
    ...waitForMongo,
    { set: { mongo: '${ME_CONFIG_MONGODB_URL}' }, log: 'Welcome to mongo-express' },
    {
      if: { ME_CONFIG_MONGODB_SERVER: '?*' },
      set: {
        mongo: 'mongodb://${ME_CONFIG_MONGODB_SERVER}:${ME_CONFIG_MONGODB_PORT:-27017}/',
        user: '${ME_CONFIG_MONGODB_ADMINUSERNAME}',
      },
    },
    { run: `${mongosh} 'show dbs'`, onError: { wait: '10s' } },
    {
      run: `${mongosh} 'show dbs'`,
      onError: {
        log: 'Could not connect to database using connectionString: ${mongo}\n${result}',
        exit: 1,
      },
    },
    { log: 'Mongo Express server listening at http://0.0.0.0:${PORT}' },
    {
      if: { ME_CONFIG_BASICAUTH_USERNAME: '?*' },
      unless: { ME_CONFIG_BASICAUTH: 'false' },
      run: 'printf %s "$ME_CONFIG_BASICAUTH_USERNAME:$ME_CONFIG_BASICAUTH_PASSWORD" | base64 -w 0',
      set: { login: '${result}' },
    },
    { if: { login: 'YWRtaW46cGFzcw==' }, log: 'basicAuth credentials are "admin:pass"' },
  ],
  pages: [
    { path: '/status', body: '{"status":"ok"}' },
    // The Browser tab has no dialog for basic authentication, so a form and a cookie replace it.
    {
      if: {
        login: '?*',
        query_username: '${ME_CONFIG_BASICAUTH_USERNAME}',
        query_password: '${ME_CONFIG_BASICAUTH_PASSWORD}',
      },
      status: 303,
      headers: { Location: '${path}', 'Set-Cookie': 'login=${login}; Path=/' },
    },
    {
      if: { login: '?*', header_cookie: '*login=${login}*' },
      run: 'echo "Basic $login"',
      as: 'header_authorization',
    },
    {
      if: { login: '?*' },
      unless: { header_authorization: 'Basic ${login}' },
      status: 401,
      headers: { 'WWW-Authenticate': 'Basic' },
      body: page(
        'Unauthorized',
        `<p>In Kubarium, this form replaces the browser's login dialog.</p>\n${form('Sign in', field('Username', 'username'), field('Password', 'password', '', 'password'))}`,
      ),
    },
    {
      path: '${ME_CONFIG_SITE_BASEURL}',
      if: { method: 'POST', query_database: '?*' },
      run: `${mongosh} 'db.getSiblingDB(process.env.query_database).createCollection("delete_me")'`,
    },
    {
      path: '${ME_CONFIG_SITE_BASEURL}',
      run: `${mongosh} 'show dbs'`,
      body: page(
        'Mongo Express',
        `<h2>Databases</h2>\n<pre>\${result}</pre>\n${form('Create Database', field('Name', 'database'))}<p>Kubarium has only this page. Use mongosh for collections and documents.</p>\n`,
      ),
    },
  ],
  stop: [{ exit: 143 }],
};

const loginFields = ['driver', 'server', 'username', 'password'];
const adminerPage = (content: string): string =>
  page(
    'Adminer',
    `${content}<p>Design: \${ADMINER_DESIGN:-default}. In Kubarium, all designs look the same, and Adminer has only a login and SQL commands.</p>\n`,
  );

const loginForm = form(
  'Login',
  '<p><label>System <select name="auth[driver]"><option value="server">MySQL</option><option value="pgsql">PostgreSQL</option></select></label></p>\n',
  field('Server', 'auth[server]', '${ADMINER_DEFAULT_SERVER:-db}'),
  field('Username', 'auth[username]', '${query_auth_username_}'),
  field('Password', 'auth[password]', '', 'password'),
  field('Database', 'auth[db]', '${query_auth_db_}'),
);

const sqlPage = adminerPage(
  '<p>Logged in to ${query_auth_server_} as ${query_auth_username_}.</p>\n<pre>${result}</pre>\n' +
    form(
      'Execute',
      ...loginFields.map(
        (name) => `<input type="hidden" name="auth[${name}]" value="\${query_auth_${name}_}">\n`,
      ),
      field('Database', 'auth[db]', '${query_auth_db_}'),
      field('SQL command', 'query', '${query_query}'),
    ),
);

/** Logs in by listing the databases, and then runs the user's SQL command, if there is one. */
function driverRows(driver: string, client: string, listDatabases: string): readonly PageRow[] {
  const chosen = { query_auth_driver_: driver };
  const run = `IFS=: read -r host port <<< "\${query_auth_server_:-localhost}"; ${client}`;
  return [
    {
      if: chosen,
      run: `${run} '${listDatabases}'`,
      onError: {
        status: 403,
        body: adminerPage(`<p><strong>\${result}</strong></p>\n${loginForm}`),
      },
    },
    { if: { ...chosen, query_query: '?*' }, run: `${run} "$query_query"`, onError: {} },
    { if: chosen, body: sqlPage },
  ];
}

const adminer: ImageDescription = {
  image: 'adminer',
  tags: sameTags(
    'latest standalone 4 4-standalone 4.7 4.7-standalone 4.8.1 4.8.1-standalone 5 5-standalone',
  ),
  size: '35M',
  memory: '9Mi',
  requestCpu: '5ms',
  workingDir: '/var/www/html',
  command: ['php', '-S', '0.0.0.0:8080', '-t', '/var/www/html'],
  program: ['php'],
  flags: { '-S': 'address', '-t': 'root' },
  defaults: { address: '0.0.0.0:8080' },
  ports: ['${address}'],
  start: [
    {
      unless: { args: '*-S *', root: '|/var/www/html|/var/www/html/' },
      notSimulated: '"php ${args}"',
      exit: 1,
    },
    ...unsupported('ADMINER_PLUGINS'),
    { log: '[${time}] PHP Development Server (http://${address}) started' },
  ],
  pages: [
    ...driverRows(
      'pgsql',
      'PGPASSWORD="$query_auth_password_" psql -h "$host" -p "${port:-5432}" -U "$query_auth_username_" -d "${query_auth_db_:-postgres}" -c',
      '\\l',
    ),
    ...driverRows(
      'server',
      'MYSQL_PWD="$query_auth_password_" mysql -t -h "$host" -P "${port:-3306}" -u "$query_auth_username_" ${query_auth_db_:+-D "$query_auth_db_"} -e',
      'SHOW DATABASES',
    ),
    // PHP's server passes any path without a file name to the application.
    { unless: { path: '*.*' }, body: adminerPage(loginForm) },
  ],
};

/** The real one also exits if it cannot clone. A stand-in would run, and leave the volume empty. */
const gitSync: ImageFields = {
  base: 'debian',
  entrypoint: ['/git-sync'],
  start: [{ notSimulated: 'cloning a Git repository with git-sync', exit: 1 }],
};

export const tools: readonly ImageDescription[] = [
  mongoExpress,
  adminer,
  { ...gitSync, image: 'registry.k8s.io/git-sync', tags: sameTags('v3.1.6') },
  {
    ...gitSync,
    image: 'registry.k8s.io/git-sync/git-sync',
    tags: sameTags('v3.6.9 v4.0.0 v4.1.0 v4.2.3 v4.3.0 v4.4.0'),
  },
];
