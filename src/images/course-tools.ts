/** Images from introductory tutorials and courses that have no file of their own. */
import { defaultPath, normalizePath, type Process, type Program } from '../host/index.ts';
import { type HttpResponse, httpResponse } from '../host/net/http.ts';
import {
  baseRelease,
  findRelease,
  minorNumberOf,
  minors,
  releases,
} from '../lib/kubernetes/releases.ts';
import { multitoolVariables } from './settings.ts';
import { defineImage, type TagDefinition } from './define-image.ts';
import { tagged, tagsMatching, alpineVariant } from './releases.ts';
import { pathOf, serveHttp } from './http-server.ts';
import { nginxProgram } from './nginx/program.ts';
import { logLinks } from './nginx/log-files.ts';
import { cpuCosts } from './cpu-costs.ts';
import { reportNotSimulated, showNote } from '../host/not-simulated.ts';

const MB = 1_000_000;

const multitoolPage = '/usr/share/nginx/html/index.html';

/** Applies HTTP_PORT and adds the Pod's name to the page first, as the image's entry point does. */
const withHttpPort = (nginx: Program): Program => ({
  ...nginx,
  start: (process) => {
    const [path, port] = ['/etc/nginx/nginx.conf', process.env['HTTP_PORT']];
    const text = process.files.read(path) ?? '';
    if (port !== undefined)
      process.files.write(path, text.replace('listen 80;', `listen ${port};`));
    reportNotSimulated(process, multitoolVariables, Object.entries(process.env));
    const page = process.files.read(multitoolPage);
    const details = [process.env['HOSTNAME'], process.net.ip, `HTTP: ${port ?? 80}`].join(' - ');
    if (page?.endsWith('MultiTool (with NGINX)\n'))
      process.files.write(multitoolPage, `${page.trimEnd()} - ${details}\n`);
    return nginx.start?.(process) ?? {};
  },
});

/** nginx with network debugging tools, under its old and new names. */
const multitools = ['praqma/network-multitool', 'wbitt/network-multitool'].map((repository) =>
  defineImage({
    repository,
    command: ['/usr/sbin/nginx', '-g', 'daemon off;'],
    sizeBytes: 24 * MB,
    layers: 8,
    ports: [80, 443],
    userLand: 'alpine-curl',
    memoryBytes: 6 * MB,
    files: {
      '/etc/nginx/nginx.conf':
        'events {\n}\n\nhttp {\n    server {\n        listen 80;\n        root /usr/share/nginx/html;\n    }\n}\n',
      [multitoolPage]: `${repository.split('/')[0] === 'praqma' ? 'Praqma' : 'WBITT'} Network MultiTool (with NGINX)\n`,
    },
    links: logLinks,
    programs: { '/usr/sbin/nginx': withHttpPort(nginxProgram('1.24.0', false)) },
    tags: tagged('latest minimal extra alpine-extra alpine-minimal'),
  }),
);

const webApps = '/usr/local/tomcat/webapps';

/**
 * Serves a file of an application's directory. The image comes without any application.
 *
 * Simplified (Container images; note tomcatApplications): Tomcat serves static files only. It runs no WAR file, servlet or
 * JSP, and reads no configuration.
 */
function serveWebApp({ files, site }: Process, path: string): HttpResponse {
  const [page] = [`${webApps}${normalizePath(path)}`, `${webApps}/ROOT${normalizePath(path)}`]
    .flatMap((file) => [file, `${file}/index.html`])
    .flatMap((file) => files.read(normalizePath(file)) ?? []);
  const isDynamic =
    page === undefined
      ? [webApps, normalizePath(`${webApps}/${path}`), `${webApps}/ROOT`].some((folder) =>
          files.list(folder)?.some((name) => /\.(war|jsp)$/.test(name)),
        )
      : path.endsWith('.jsp');
  if (isDynamic) showNote({ site }, 'tomcatApplications');
  const headers = { 'Content-Type': 'text/html;charset=utf-8' };
  return page === undefined
    ? httpResponse(404, '<h1>HTTP Status 404 \u2013 Not Found</h1>\n', headers)
    : httpResponse(200, page, headers);
}

/** Tomcat's own work after the JVM has started. Its log reports how long that took. */
const deployMs = 900;

const catalina: Program = {
  name: 'java',
  onSigterm: 'jvm',
  start: (process) => {
    if (process.args[1] !== 'run') {
      process.printError('catalina.sh: only the command run is simulated in Kubarium\n');
      process.end(1);
      return {};
    }
    const startedAt = process.site.now;
    process.printError('Using CATALINA_HOME:   /usr/local/tomcat\n');
    process.cgroup?.cpu.run(process, deployMs, () => {
      serveHttp(process, 8080, (request) => serveWebApp(process, pathOf(request)));
      process.printError(
        `INFO [main] org.apache.catalina.startup.Catalina.start Server startup in [${Math.round(process.site.now - startedAt)}] milliseconds\n`,
      );
    });
    return {};
  },
};

const tomcat = defineImage({
  repository: 'tomcat',
  command: ['catalina.sh', 'run'],
  workingDir: '/usr/local/tomcat',
  sizeBytes: 195 * MB,
  layers: 9,
  ports: [8080],
  userLand: 'debian-slim',
  memoryBytes: 110 * MB,
  cpu: cpuCosts.java,
  files: { [`${webApps}/`]: '', '/usr/local/tomcat/logs/': '' },
  env: { CATALINA_HOME: '/usr/local/tomcat', PATH: `/usr/local/tomcat/bin:${defaultPath}` },
  programs: { '/usr/local/tomcat/bin/catalina.sh': catalina },
  tags: tagged('latest 8 8.5 9 9.0 10 10.1 11'),
  unlistedTag: tagsMatching(
    /^([7-9]|1[01])(\.[015](\.\d{1,3})?)?(-j(dk|re)\d\d?(-(temurin|openjdk|corretto))?)?(-(slim|alpine|focal|jammy|noble))?$/,
    alpineVariant,
  ),
});

/** The tags of the five minor releases before the simulated ones run the oldest kubectl. */
const olderKubectlTags = [5, 4, 3, 2, 1]
  .map((age) => `1.${minorNumberOf(baseRelease) - age}`)
  .flatMap((minor) => [minor, `v${minor}.0`]);

const kubectlTags: Record<string, TagDefinition> = Object.fromEntries(
  [...olderKubectlTags, ...minors, ...releases, ...releases.map((release) => release.slice(1))].map(
    (tag) => [tag, { kubectlRelease: findRelease(tag) ?? baseRelease }],
  ),
);

/** kubectl images, for Jobs and CronJobs that manage the cluster. */
const kubectls = [
  'bitnami/kubectl',
  'rancher/kubectl',
  'registry.k8s.io/kubectl',
  'alpine/kubectl',
].map((repository) =>
  defineImage({
    repository,
    entrypoint: ['kubectl'],
    command: ['--help'],
    sizeBytes: 60 * MB,
    user: repository === 'bitnami/kubectl' ? '1001' : '',
    userLand: 'kubectl',
    memoryBytes: 10 * MB,
    tags: { latest: {}, ...kubectlTags },
  }),
);

export const courseTools = [...multitools, tomcat, ...kubectls];
