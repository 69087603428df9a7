/** agnhost's small servers, each a command of its own. */
import { type Daemon, type Process, endOnSignal, normalizePath } from '../../host/index.ts';
import { httpResponse } from '../../host/net/http.ts';
import { pathOf, serveHttp } from '../http-server.ts';
import { hostname, isOn, log, option } from './options.ts';

const plain = { 'Content-Type': 'text/plain; charset=utf-8' };

/** A Go program that handles no signals leaves at SIGTERM with 2, though it is the first process. */
const leave = (process: Process): Daemon => ({ signal: endOnSignal(process, 2) });

/** Its host's name, over HTTP, TCP or UDP. The image of old ends it with a newline. */
export function serveHostname(process: Process, end = ''): Daemon {
  const port = Number(option(process, 'port', '9376'));
  if (isOn(process, 'http', true)) {
    serveHttp(process, port, (_, { remote }) => {
      log(process, `HTTP request from ${remote.ip}:${remote.port}`);
      return httpResponse(200, hostname(process) + end, plain);
    });
  }
  if (isOn(process, 'tcp')) {
    process.net.listen(process, port, (connection) => {
      process.after(0, { answer: connection });
      return { received: () => undefined };
    });
  }
  if (isOn(process, 'udp')) {
    const socket = process.net.openUdp(process, port, ({ from }) =>
      socket?.send(from, hostname(process)),
    );
  }
  log(process, `Serving on port ${port}.`);
  return {
    // It stays for a minute, so that what still comes is answered.
    signal: (signal) => {
      if (signal !== 'SIGTERM') return false;
      log(process, 'Shutting down after receiving signal: terminated.');
      log(process, 'Awaiting pod deletion.');
      process.after(60_000, {});
      return true;
    },
    receive: ({ answer }: { readonly answer?: { send(text: string): void; close(): void } }) => {
      if (answer === undefined) return process.end(0);
      answer.send(hostname(process));
      answer.close();
    },
  };
}

/** Healthy for ten seconds, then not: the documentation's liveness example. */
export function liveness(process: Process): Daemon {
  const startedAt = process.site.now;
  serveHttp(process, 8080, (request) => {
    if (pathOf(request) !== '/healthz') return httpResponse(404, '404 page not found\n', plain);
    const seconds = (process.site.now - startedAt) / 1000;
    return seconds <= 10
      ? httpResponse(200, 'ok', plain)
      : httpResponse(500, `error: ${seconds.toFixed(9)}`, plain);
  });
  return leave(process);
}

/** What its environment says, on the ports that it names: `SERVE_PORT_8080=text`. */
export function porter(process: Process): Daemon {
  for (const [name, value] of Object.entries(process.env)) {
    const port = /^SERVE_(?:TLS_)?PORT_(\d+)$/.exec(name)?.[1];
    if (port === undefined) continue;
    serveHttp(process, Number(port), ({ method }) =>
      isOn(process, 'json-response')
        ? httpResponse(200, JSON.stringify({ Method: method, Body: value }), {
            'Content-Type': 'application/json',
          })
        : httpResponse(200, value, plain),
    );
  }
  return leave(process);
}

/** The files of its container. */
export function testWebserver(process: Process): Daemon {
  const { files } = process;
  serveHttp(process, Number(option(process, 'port', '80')), (request) => {
    const path = normalizePath(pathOf(request));
    const entry = files.stat(path);
    if (entry === undefined) return httpResponse(404, '404 page not found\n', plain);
    const page = entry.type === 'directory' ? files.read(`${path}/index.html`) : files.read(path);
    const html = { 'Content-Type': 'text/html; charset=utf-8' };
    if (page !== undefined)
      return httpResponse(200, page, entry.type === 'directory' ? html : plain);
    const links = (files.list(path) ?? []).map((name) => {
      const isDirectory = files.stat(`${path}/${name}`)?.type === 'directory';
      const shown = isDirectory ? `${name}/` : name;
      return `<a href="${shown}">${shown}</a>\n`;
    });
    return httpResponse(200, `<pre>\n${links.join('')}</pre>\n`, html);
  });
  return leave(process);
}
