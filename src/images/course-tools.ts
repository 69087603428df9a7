/** Images from introductory tutorials and courses that have no file of their own. */
import type { Program } from '../host/index.ts';
import {
  baseRelease,
  findRelease,
  minorNumberOf,
  minors,
  releases,
} from '../lib/kubernetes/releases.ts';
import { multitoolVariables } from './settings.ts';
import { defineImage, type TagDefinition } from './define-image.ts';
import { tagged } from './releases.ts';
import { nginxProgram } from './nginx/program.ts';
import { logLinks } from './nginx/log-files.ts';
import { reportEnvironment } from './environment.ts';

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
    reportEnvironment(process, multitoolVariables);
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

export const courseTools = [...multitools, ...kubectls];
