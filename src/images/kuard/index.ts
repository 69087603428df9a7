/**
 * kuard, the server of "Kubernetes: Up and Running".
 *
 * Simplified (Container images): kuard's pages are plain links and forms, and do not update themselves. It serves
 * no HTTPS and no metrics. Its workload uses CPU time, but computes no keys.
 */
import type { Process, Program } from '../../host/index.ts';
import { noteLimit } from '../../host/notes/limit-notes.ts';
import { type HttpRequest, httpResponse } from '../../host/net/http.ts';
import { refuseNotSimulated } from '../../host/processes/options.ts';
import { hasCorrection } from '../../lib/corrections.ts';
import { settingType } from '../../lib/settings.ts';
import { decodeForm } from '../../lib/web/html-form.ts';
import { defineImage } from '../define-image.ts';
import { escapeHtml, pathOf, sendResponse, serveHttp } from '../http-server.ts';
import { type ParsedOptions, readGoFlags } from '../options.ts';
import { dns, environment, memory, serveFile } from './container.ts';
import { type Feature, html, log, plainText, type Reply, startThread } from './feature.ts';
import { keygen } from './keygen.ts';
import { memq } from './memq.ts';
import { probe } from './probe.ts';
import { kuardFlags } from './settings.ts';

const MB = 1_000_000;

const colours: Readonly<Record<string, string>> = {
  blue: '#1c5fb0',
  green: '#177245',
  purple: '#6d3a9c',
};

type Router = (request: HttpRequest) => Reply;

/** Returns the features by the path of their page. */
function startFeatures(process: Process, options: ParsedOptions): ReadonlyMap<string, Feature> {
  const value = (name: string): string | undefined =>
    hasCorrection(process.machine, 'kuardFeatures') ? options.value(name) : undefined;
  const number = (name: string): number => Number(value(name) ?? 0);
  const isOn = (name: string): boolean => /^[t1]/i.test(value(name) ?? '');
  const workload = keygen(process, {
    enable: isOn('keygen-enable'),
    numToGen: number('keygen-num-to-gen'),
    timeToRun: number('keygen-time-to-run'),
    memQServer: options.value('keygen-memq-server') ?? '',
    memQQueue: options.value('keygen-memq-queue') ?? '',
    exitOnComplete: isOn('keygen-exit-on-complete'),
    exitCode: number('keygen-exit-code'),
  });
  return new Map([
    ['/-/env', environment(process)],
    ['/-/mem', memory(process)],
    ['/-/liveness', probe(process, 'Liveness Probe', '/healthy', number('liveness-fail-next'))],
    ['/-/readiness', probe(process, 'Readiness Probe', '/ready', number('readiness-fail-next'))],
    ['/-/dns', dns],
    ['/-/keygen', workload],
    ['/-/memq', memq(process)],
  ]);
}

function navigation(features: ReadonlyMap<string, Feature>, prefix: string): string {
  const link = (path: string, title: string): string =>
    `<a href="${prefix}${path}" style="color: inherit">${title}</a>`;
  const links = [...features].map(([path, { title }]) => link(path, title));
  return `<p>${[...links, link('/fs/', 'File system browser')].join(' | ')}</p>\n`;
}

const router =
  (process: Process, heading: string, features: ReadonlyMap<string, Feature>): Router =>
  (request) => {
    // Everything is also below /a, /b and /c, for the paths of an Ingress.
    const [prefix = ''] = /^\/[abc](?=\/|$)/.exec(pathOf(request)) ?? [];
    const path = pathOf(request).slice(prefix.length);
    const method = request.method === 'HEAD' ? 'GET' : request.method;
    const top = (): string => heading + navigation(features, prefix);
    if (path === '') return httpResponse(301, '', { Location: `${prefix}/` });
    if (path === '/') return html(top());
    if (method === 'GET' && /^\/fs(\/|$)/.test(path)) return serveFile(process, path);
    const shown = features.get(path === '/env' ? '/-/env' : path);
    if (shown !== undefined) {
      const fields = new Map(method === 'POST' ? decodeForm(request.body) : []);
      return shown.page(fields, (content) => html(`${top()}<h2>${shown.title}</h2>\n${content}`));
    }
    if (/^\/(metrics$|(built|static|-)\/)/.test(path)) {
      const message = `kuard: ${path} is not simulated in Kubarium\n`;
      noteLimit(process, message);
      return plainText(501, message);
    }
    if (!hasCorrection(process.machine, 'kuardFeatures') && path.includes('/api'))
      return html(top());
    const owner = [...features.values()].find(({ base }) => `${path}/`.startsWith(`${base}/`));
    return (
      owner?.api(`${method} ${path.slice(owner.base.length)}`.trim(), request) ??
      (hasCorrection(process.machine, 'missingPages')
        ? plainText(404, '404 page not found\n')
        : html(top()))
    );
  };

/** Reads the flags. For an invalid one, exits and returns undefined. */
function readFlags(process: Process): ParsedOptions | undefined {
  const options = readGoFlags(process, kuardFlags);
  const invalid = options?.given.find(([name, value]) => {
    const type = settingType(kuardFlags, name);
    return type === 'int'
      ? !/^[+-]?\d{1,18}$/.test(value)
      : type === 'bool' && !/^([01tf]|true|false)$/i.test(value);
  });
  if (invalid === undefined || !hasCorrection(process.machine, 'kuardFeatures')) return options;
  process.printError(`invalid argument "${invalid[1]}" for "--${invalid[0]}" flag\n`);
  process.end(2);
  return undefined;
}

const kuard = (tag: string): Program => ({
  name: 'kuard',
  onSigterm: 'go',
  start: (process) => {
    log(process, `Starting kuard version: v0.10.0-${tag}`);
    const options = readFlags(process);
    if (options === undefined) return {};
    const look = `background: ${colours[tag] ?? '#333'}; color: #fff; font-family: sans-serif`;
    const heading =
      `<!doctype html>\n<title>KUAR Demo</title>\n<body style="${look}">\n` +
      `<h1>${tag}: ${escapeHtml(process.env['HOSTNAME'] ?? 'localhost')}</h1>\n`;
    const route = router(process, heading, startFeatures(process, options));
    if (process.files.stat('/tls/kuard.crt') !== undefined)
      refuseNotSimulated(process, 'the certificate is mounted at /tls, but HTTPS');
    const address = options.value('address') ?? ':8080';
    log(process, `Serving on HTTP on ${address}`);
    serveHttp(process, address, (request, connection) => {
      const { ip, port } = connection.remote;
      log(process, `${ip}:${port} ${request.method} ${pathOf(request)}`);
      const reply = route(request);
      // An allocation may have exceeded the memory limit.
      if (!process.isRunning) return undefined;
      if (typeof reply !== 'function') return reply;
      startThread(process, function* (thread) {
        sendResponse(connection, request, yield* reply(thread));
      });
      return undefined;
    });
    return {};
  },
});

export const kuardImage = defineImage({
  repository: 'gcr.io/kuar-demo/kuard-amd64',
  command: ['/kuard'],
  sizeBytes: 11.5 * MB,
  ports: [8080],
  userLand: 'alpine',
  memoryBytes: 5 * MB,
  tags: Object.fromEntries(
    ['blue', 'green', 'purple', '1', '2', '3'].map((tag) => [
      tag,
      { programs: { '/kuard': kuard(tag) } },
    ]),
  ),
});
