/**
 * Apache's server as its official image runs it.
 *
 * Simplified (Container images; note nginxDrain): Apache and nginx stop at once, without finishing open requests.
 * The stop signal of the images with Apache is SIGTERM, where most real ones have SIGWINCH.
 */
import { type Daemon, defaultPath, type Process, type Program } from '../host/index.ts';
import { reportNotSimulated } from '../host/notes/not-simulated.ts';
import { byteLength } from '../kernel/bytes.ts';
import { apacheBench } from './apache/benchmark.ts';
import { ApacheConfiguration, syntaxError } from './apache/configuration.ts';
import { apacheFlags } from './apache/settings.ts';
import { describeError, type ErrorLog, openLog, startApache } from './apache/start-up.ts';
import { documentRootOf, serveFile } from './apache/static-files.ts';
import { defineImage, type TagDefinition } from './define-image.ts';
import { reportStartError, StartError } from './entry-point.ts';
import type { HttpHandler } from './http-server.ts';
import { commonLogTime, httpTime } from './log-times.ts';
import { ownLetters, parseOptions, type ParsedOptions, refuseOption } from './options.ts';
import { aliasTags, onCurrentSystem, releaseTags } from './releases.ts';
import { withAccount } from './user-lands.ts';
import { cpuCosts } from './cpu-costs.ts';

const MB = 1_000_000;
const prefix = '/usr/local/apache2';

const httpdProgram = (version: string): Program => ({
  name: 'httpd',
  onSigterm: 'handler',
  start: (process) => {
    try {
      return start(process, `${version} (Unix)`);
    } catch (problem) {
      process.end(reportStartError(process, problem));
      return {};
    }
  },
});

/** Returns httpd's arguments. apachectl translates its commands to them. */
function argumentsOf({ args: [name = '', ...words] }: Process): readonly string[] {
  const [command = ''] = words;
  if (!name.endsWith('apachectl')) return words;
  if (command === 'configtest') return ['-t'];
  return /^[a-z]/.test(command) ? ['-k', command] : words;
}

function start(process: Process, version: string): Daemon {
  const letters = ownLetters('vVtfcCDhlLSMTXdeEk');
  const options = parseOptions(argumentsOf(process), { flags: apacheFlags, letters });
  if (options.invalid !== undefined || options.operands.length > 0)
    throw new StartError('Usage: httpd [-D name] [-d directory] [-f file]');
  if (options.has('v') || options.has('V')) {
    process.print(`Server version: Apache/${version}\n`);
    throw new StartError('', 0);
  }
  if ([...'hlLSMk'].some((letter) => options.has(letter)))
    throw new StartError('', refuseOption(process, options.notSimulated ?? ''));
  const configuration = readConfiguration(process, options);
  if (options.has('t')) throw new StartError('Syntax OK', 0);
  reportNotSimulated(process, apacheFlags, options.given);
  return startApache(process, configuration, version, (log) =>
    createHandler(process, configuration, version, log),
  );
}

function readConfiguration(process: Process, options: ParsedOptions): ApacheConfiguration {
  const configuration = new ApacheConfiguration(process, prefix);
  const readOption = (letter: string) => {
    for (const [name, text] of options.given)
      if (name === letter) configuration.readText(text, '-c/-C directives');
  };
  readOption('C');
  configuration.readFile(configuration.path(options.value('f') ?? 'conf/httpd.conf'));
  readOption('c');
  if (!configuration.all('loadmodule').some(({ args }) => args[0]?.startsWith('mpm_')))
    throw new StartError('AH00534: httpd: Configuration error: No MPM loaded.');
  const root = documentRootOf(configuration);
  if (process.files.list(root) === undefined) {
    const place = configuration.all('documentroot').at(-1)?.place ?? '';
    throw syntaxError(place, `DocumentRoot '${root}' is not a directory, or is not readable`);
  }
  // Reading the addresses validates them.
  void configuration.endpoints;
  return configuration;
}

function createHandler(
  process: Process,
  configuration: ApacheConfiguration,
  version: string,
  log: ErrorLog,
): HttpHandler {
  const fail = (source: string, text: string, last: string) => {
    log(`${source}:error`, text);
    return new StartError(last);
  };
  const accessLogs = configuration.all('customlog').map(({ args }) => {
    const path = configuration.path(args[0] ?? '');
    const write = openLog(process, path);
    if (typeof write !== 'string') return write;
    const text = `${describeError(write)}: AH00649: could not open transfer log file ${path}.`;
    throw fail('log_config', text, 'AH00015: Unable to open logs');
  });
  const types = configuration.path(configuration.value('typesconfig') ?? 'conf/mime.types');
  if (configuration.hasModule('mime_module') && process.files.read(types) === undefined) {
    const text = `${describeError('ENOENT')}: AH01597: could not open mime types config file ${types}.`;
    throw fail('mime', text, 'AH00016: Configuration Failed');
  }
  return (request, { remote }) => {
    const response = serveFile(process, configuration, request, log);
    const size = request.method === 'HEAD' ? '-' : byteLength(response.body);
    const line = `"${request.method} ${request.path} HTTP/1.1" ${response.status} ${size}`;
    for (const write of accessLogs) write(`${remote.ip} - - [${commonLogTime(process)}] ${line}\n`);
    const headers = {
      Date: httpTime(process.site.clock),
      Server: `Apache/${version}`,
      ...response.headers,
    };
    return { ...response, headers };
  };
}

/** The directives of the image's httpd.conf that the simulation follows. */
const defaultConfiguration = `ServerRoot "/usr/local/apache2"
Listen 80

LoadModule mpm_event_module modules/mod_mpm_event.so
LoadModule authz_core_module modules/mod_authz_core.so
LoadModule mime_module modules/mod_mime.so
LoadModule log_config_module modules/mod_log_config.so
LoadModule unixd_module modules/mod_unixd.so
LoadModule autoindex_module modules/mod_autoindex.so
LoadModule dir_module modules/mod_dir.so

User www-data
Group www-data
#ServerName www.example.com:80

<Directory />
    AllowOverride none
    Require all denied
</Directory>

DocumentRoot "/usr/local/apache2/htdocs"
<Directory "/usr/local/apache2/htdocs">
    Options Indexes FollowSymLinks
    AllowOverride None
    Require all granted
</Directory>
DirectoryIndex index.html

ErrorLog /proc/self/fd/2
LogLevel warn
CustomLog /proc/self/fd/1 common
TypesConfig conf/mime.types
`;

/** One directive of each file that httpd.conf can include, so that including it gives a note. */
const extraFiles = {
  'httpd-autoindex': 'IndexOptions FancyIndexing HTMLTable VersionSort',
  'httpd-dav': 'DavLockDB "/usr/local/apache2/var/DavLock"',
  'httpd-default': 'Timeout 60',
  'httpd-info': '<Location /server-status>\n    SetHandler server-status\n</Location>',
  'httpd-languages': 'AddLanguage en .en',
  'httpd-mpm': 'MaxRequestWorkers 400',
  'httpd-multilang-errordoc': 'ErrorDocument 404 /error/HTTP_NOT_FOUND.html.var',
  'httpd-ssl': '<VirtualHost _default_:443>\n    SSLEngine on\n</VirtualHost>',
  'httpd-userdir': 'UserDir public_html',
  'httpd-vhosts': '<VirtualHost *:80>\n    ServerName dummy-host.example.com\n</VirtualHost>',
  'proxy-html': 'ProxyHTMLLinks a href',
};

const files = {
  ...Object.fromEntries(
    Object.entries(extraFiles).map(([name, text]) => [
      `${prefix}/conf/extra/${name}.conf`,
      `${text}\n`,
    ]),
  ),
  '/usr/local/apache2/logs/': '',
  '/usr/local/apache2/conf/httpd.conf': defaultConfiguration,
  '/usr/local/apache2/conf/mime.types': 'text/html html htm\ntext/plain txt\n',
  '/usr/local/apache2/htdocs/index.html': '<html><body><h1>It works!</h1></body></html>\n',
};
const alpineFiles = { ...files, ...withAccount('www-data', 82) };

const tag = (version: string, sizeBytes: number): TagDefinition => ({
  sizeBytes,
  env: { HTTPD_VERSION: version, HTTPD_PREFIX: prefix, PATH: `${prefix}/bin:${defaultPath}` },
  programs: {
    '/usr/local/bin/httpd-foreground': httpdProgram(version),
    '/usr/local/apache2/bin/httpd': httpdProgram(version),
    '/usr/local/apache2/bin/apachectl': httpdProgram(version),
    '/usr/local/apache2/bin/ab': apacheBench,
  },
});

const release = (version: string, ending: string): TagDefinition =>
  ending === '-alpine'
    ? { ...tag(version, 22.0 * MB), userLand: 'alpine', files: alpineFiles }
    : tag(version, 58.9 * MB);

export const httpd = defineImage({
  repository: 'httpd',
  layers: 6,
  command: ['httpd-foreground'],
  workingDir: '/usr/local/apache2',
  ports: [80],
  userLand: 'debian-slim',
  startMs: 60,
  memoryBytes: 8 * MB,
  cpu: cpuCosts.webServer,
  files,
  tags: {
    ...releaseTags({ '2.4': 63 }, release, ['', '-alpine']),
    alpine: release('2.4.63', '-alpine'),
    latest: tag('2.4.63', 58.9 * MB),
  },
  laterTags: () => ({
    ...releaseTags({ '2.4': 68 }, onCurrentSystem(release), ['', '-alpine']),
    ...aliasTags({ latest: '2.4.68' }, onCurrentSystem(release), ['', '-alpine']),
  }),
});
