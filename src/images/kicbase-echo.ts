/** The echo server of minikube's tutorial. It answers with the request that it received. */
import { canonicalHeaderName } from '../lib/go/header-name.ts';
import type { Program } from '../host/index.ts';
import { httpResponse } from '../host/net/http.ts';
import { echoServerVariables } from './settings.ts';
import { defineImage } from './define-image.ts';
import { serveHttp } from './http-server.ts';
import { reportEnvironment } from './environment.ts';

const program: Program = {
  name: 'echo-server',
  onSigterm: 'go',
  start: (process) => {
    reportEnvironment(process, echoServerVariables);
    const port = process.env['PORT'] || '8080';
    process.print(`Echo server listening on port ${port}.\n`);
    serveHttp(process, `:${port}`, ({ method, path, headers, body = '' }, { remote }) => {
      process.print(`${remote.ip}:${remote.port} | ${method} ${path}\n`);
      const { host = '', ...others } = headers;
      const lines = Object.entries(others).map(
        ([name, value]) => `${canonicalHeaderName(name)}: ${value}\n`,
      );
      const page =
        `Request served by ${process.env['HOSTNAME'] ?? ''}\n\nHTTP/1.1 ${method} ${path}\n\n` +
        `Host: ${host}\n${lines.sort().join('')}${body === '' ? '' : `\n${body}`}`;
      return httpResponse(200, page, { 'Content-Type': 'text/plain' });
    });
    return {};
  },
};

export const kicbaseEchoServer = defineImage({
  repository: 'kicbase/echo-server',
  entrypoint: ['/bin/echo-server'],
  env: { PORT: '8080' },
  sizeBytes: 2_370_000,
  ports: [8080],
  programs: { '/bin/echo-server': program },
  tags: { '1.0': {}, latest: {} },
});
