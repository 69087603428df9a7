/**
 * Python: `http.server`, and the short scripts found in manifests.
 *
 * Simplified (Container images): Python has numbers, strings, lists, conditions, loops, and a
 * little of os, sys, time and random. You cannot define functions or classes, and there is no
 * interactive prompt.
 */
import { Inbox, normalizePath, type Process, type Program, take } from '../host/index.ts';
import { type HttpRequest, type HttpResponse, httpResponse } from '../host/net/http.ts';
import { defineImage, type TagDefinition } from './define-image.ts';
import { pathOf, serveHttp } from './http-server.ts';
import { commonLogTime } from './log-times.ts';
import { readAllInput } from './databases/mysql-client.ts';
import { runPython } from './python/run.ts';
import { releaseTags } from './releases.ts';

const MB = 1_000_000;

const python = (version: string): Program => ({
  name: 'python3',
  *main(process) {
    const [first = '-', ...rest] = process.args.slice(process.args[1] === '-u' ? 2 : 1);
    const [name = '', ...words] = rest;
    const isServer = first === '-m' && name === 'http.server';
    process.trap = (signal) => {
      if (signal !== 'SIGINT') return false;
      process.printError(
        isServer ? '\nKeyboard interrupt received, exiting.\n' : 'KeyboardInterrupt\n',
      );
      process.end(isServer ? 0 : 130);
      return true;
    };
    if (first === '-V' || first === '--version') {
      process.print(`Python ${version}\n`);
      return 0;
    }
    if (isServer) {
      serve(process, version, words);
      yield* take(new Inbox());
    }
    if (first === '-c') return yield* runPython(process, name, [first, ...words]);
    if (
      first === '-' ? process.tty !== undefined && !process.stdin.isReady : first.startsWith('-')
    ) {
      process.printError(
        'This simulated Python runs small scripts (-c, or a file) and `-m http.server`.\n',
      );
      return 1;
    }
    const path = normalizePath(first, process.cwd);
    const text = first === '-' ? yield* readAllInput(process) : process.files.read(path);
    if (text !== undefined) return yield* runPython(process, text, [first, ...rest]);
    process.printError(
      `${process.args[0]}: can't open file '${path}': [Errno 2] No such file or directory\n`,
    );
    return 2;
  },
});

function serve(process: Process, version: string, words: readonly string[]): void {
  const at = words.findIndex((word) => word === '-d' || word === '--directory');
  const folder = at < 0 ? process.cwd : (words[at + 1] ?? '/');
  const port = Number(
    words.find((word, i) => /^\d+$/.test(word) && words[i - 1] !== '--bind') ?? 8000,
  );
  const isOpen = serveHttp(process, port, (request, connection) => {
    const response = serveFile(process, version, folder, request);
    const stamp = commonLogTime(process.site.clock).replace(' +0000', '').replace(/:/, ' ');
    process.printError(
      `${connection.remote.ip} - - [${stamp}] "${request.method} ${request.path} HTTP/1.1" ${response.status} -\n`,
    );
    return response;
  });
  if (!isOpen) {
    process.printError('OSError: [Errno 98] Address already in use\n');
    process.end(1);
    return;
  }
  process.print(`Serving HTTP on 0.0.0.0 port ${port} (http://0.0.0.0:${port}/) ...\n`);
}

function serveFile(
  process: Process,
  version: string,
  folder: string,
  request: HttpRequest,
): HttpResponse {
  const path = `${folder === '/' ? '' : folder}${pathOf(request)}`;
  const head = { Server: `SimpleHTTP/0.6 Python/${version}` };
  const text = process.files.read(path) ?? process.files.read(`${path}index.html`);
  if (text !== undefined)
    return httpResponse(200, text, {
      ...head,
      'Content-type': /\.html$|\/$/.test(path) ? 'text/html' : 'text/plain',
    });
  const names = process.files.list(path);
  if (names === undefined)
    return httpResponse(
      404,
      page(
        'Error response',
        '<h1>Error response</h1>\n<p>Error code: 404</p>\n<p>Message: File not found.</p>',
      ),
      { ...head, 'Content-Type': 'text/html;charset=utf-8' },
    );
  const rows = names.map((name) => {
    const shown = process.files.stat(`${path}/${name}`)?.type === 'directory' ? `${name}/` : name;
    return `<li><a href="${shown}">${shown}</a></li>`;
  });
  const title = `Directory listing for ${pathOf(request)}`;
  return httpResponse(
    200,
    page(title, [`<h1>${title}</h1>`, '<hr>', '<ul>', ...rows, '</ul>', '<hr>'].join('\n')),
    { ...head, 'Content-type': 'text/html; charset=utf-8' },
  );
}

const page = (title: string, body: string): string =>
  `<!DOCTYPE HTML>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<title>${title}</title>\n</head>\n<body>\n${body}\n</body>\n</html>\n`;

function release(version: string, ending: string): TagDefinition {
  const program = python(version);
  const megabytes = { '': 365, '-slim': 45, '-alpine': 18 }[ending] ?? 45;
  return {
    sizeBytes: megabytes * MB,
    userLand: ending === '-alpine' ? 'alpine' : ending === '' ? 'debian' : 'debian-slim',
    env: { PYTHON_VERSION: version },
    programs: { '/usr/local/bin/python': program, '/usr/local/bin/python3': program },
  };
}

export const pythonImage = defineImage({
  repository: 'python',
  command: ['python3'],
  layers: 7,
  memoryBytes: 14 * MB,
  tags: {
    ...releaseTags(
      { '3.8': 20, '3.9': 22, '3.10': 17, '3.11': 12, '3.12': 10, '3.13': 3 },
      release,
      ['', '-slim', '-alpine'],
    ),
    latest: release('3.13.3', ''),
    slim: release('3.13.3', '-slim'),
    alpine: release('3.13.3', '-alpine'),
  },
});
