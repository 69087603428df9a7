/** kuard's views of its container: the environment, the memory, DNS and the files. */
import { reportChange } from '../../host/processes/command-tracer.ts';
import { normalizePath, type Process } from '../../host/index.ts';
import type { RecordType } from '../../host/net/dns.ts';
import { type HttpResponse, httpResponse } from '../../host/net/http.ts';
import { resolverConfig, searchCandidates } from '../../host/net/resolver.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { decodeForm, encodeForm } from '../../lib/web/html-form.ts';
import { recordLines, search } from '../bind-tools.ts';
import { escapeHtml, queryOf } from '../http-server.ts';
import { buttons, type Feature, html, json, plainText, table, withBody } from './feature.ts';

export function environment({ args, env }: Process): Feature {
  const variables = Object.entries(env).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return {
    title: 'Server Env',
    base: '/env',
    api: (route) =>
      route === 'GET /api'
        ? json({ commandLine: args, env: Object.fromEntries(variables) })
        : undefined,
    page: (_, render) => render(table([['Command line', args.join(' ')], ...variables])),
  };
}

const MiB = 2 ** 20;

export function memory(process: Process): Feature {
  let allocated = 0;
  const hold = (bytes: number): HttpResponse => {
    reportChange();
    allocated = bytes;
    process.cgroup?.memory.use(process, bytes);
    return httpResponse(200, '');
  };
  return {
    title: 'Memory',
    base: '/mem',
    api(route, request) {
      if (route === 'GET /api')
        return json({ memStats: { Alloc: allocated, HeapAlloc: allocated } });
      if (route === 'POST /api/clear') return hold(0);
      if (route !== 'POST /api/alloc') return undefined;
      const size = queryOf(request, 'size');
      if (!size) return plainText(400, 'size not specified\n');
      return /^\d{1,15}$/.test(size)
        ? hold(allocated + Number(size))
        : plainText(400, 'bad size param\n');
    },
    page(fields, render) {
      if (fields.has('allocate')) hold(fields.get('allocate') === '0' ? 0 : allocated + 500 * MiB);
      return render(
        `<p>Allocated: ${Math.round(allocated / MiB)} MiB</p>\n${buttons('allocate', { 'Allocate 500 MiB': 1, Clear: 0 })}`,
      );
    },
  };
}

const recordTypes: readonly RecordType[] = ['A', 'AAAA', 'CNAME', 'NS', 'PTR', 'SOA', 'SRV', 'TXT'];

function* lookUp(
  thread: Process,
  name: string,
  written: string,
): Coroutine<[status: number, text: string]> {
  const type = recordTypes.find((one) => one === written.toUpperCase());
  if (type === undefined) return [400, `The DNS type "${written}" is not simulated in Kubarium\n`];
  const config = resolverConfig(thread);
  const [server = '127.0.0.1'] = config.servers;
  const answer = yield* search(thread, searchCandidates(name.trim() || '.', config), server, type);
  if (answer === undefined) return [400, `read udp ${server}:53: i/o timeout\n`];
  const records = recordLines(answer);
  const head = `;; opcode: QUERY, status: ${answer.code}, id: ${answer.id}\n\n;; QUESTION SECTION:\n;${answer.name}.\tIN\t ${type}\n`;
  return [200, head + (records && `\n;; ANSWER SECTION:\n${records}`)];
}

const dnsForm = `<form method="post"><input name="type" value="A" size="6" aria-label="DNS type">
<input name="name" placeholder="Name" aria-label="Name"> <button>Query</button></form>\n`;

export const dns: Feature = {
  title: 'DNS Query',
  base: '/dns',
  api(route, request) {
    if (route !== 'POST /api') return undefined;
    return withBody(
      request,
      { name: '', type: '' },
      ({ name, type }) =>
        function* (thread) {
          const [status, result] = yield* lookUp(thread, name, type);
          return status === 200 ? json({ result }) : plainText(status, result);
        },
    );
  },
  page(fields, render) {
    const name = fields.get('name');
    if (name === undefined) return render(dnsForm);
    return function* (thread) {
      const [, result] = yield* lookUp(thread, name, fields.get('type') ?? 'A');
      return render(`${dnsForm}<pre>${escapeHtml(result)}</pre>\n`);
    };
  },
};

const escapeName = (name: string): string =>
  encodeForm([['', name]])
    .slice(1)
    .replaceAll('+', '%20');

/** Serves a file or a directory's list, for a URL path that starts with `/fs`. */
export function serveFile({ files }: Process, url: string): HttpResponse {
  const escaped = url.slice('/fs'.length).replaceAll(/[+&=]/g, escapeName);
  const path = normalizePath(decodeForm(`path=/${escaped}`)[0]?.[1] ?? '/');
  if (files.isUnreadable(path)) return plainText(403, '403 Forbidden\n');
  const names = files.list(path);
  if (names === undefined) {
    const text = files.read(path);
    return text === undefined ? plainText(404, '404 page not found\n') : plainText(200, text);
  }
  if (!url.endsWith('/')) return httpResponse(301, '', { Location: `${url.split('/').at(-1)}/` });
  const links = names.map((name) => {
    const slash = files.list(normalizePath(name, path)) === undefined ? '' : '/';
    return `<a href="${escapeName(name)}${slash}">${escapeHtml(name)}${slash}</a>\n`;
  });
  return html(`<pre>\n${links.join('')}</pre>\n`);
}
