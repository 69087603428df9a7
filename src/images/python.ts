/**
 * Python: `http.server`, and the short scripts found in manifests.
 *
 * Simplified (Container images; note podLimit): Python has numbers, strings, lists, conditions, loops, and a
 * little of os, sys, time and random. You cannot define functions or classes, and there is no
 * interactive prompt. `http.server` logs its first line at once, although the real one buffers it.
 */
import { Inbox, normalizePath, type Process, type Program, take } from '../host/index.ts';
import { type HttpRequest, type HttpResponse, httpResponse } from '../host/net/http.ts';
import { defineImage, type TagDefinition } from './define-image.ts';
import { pathOf, serveHttp } from './http-server.ts';
import { commonLogTime } from './log-times.ts';
import { readAllInput } from './standard-input.ts';
import { listenAddress } from '../host/net/bind.ts';
import { reportNotSimulated } from '../host/notes/not-simulated.ts';
import type { Coroutine } from '../kernel/index.ts';
import { parseOptions, refuseOption } from './options.ts';
import { pythonFlags, pythonServerFlags } from './settings.ts';
import { BufferedOutput } from './python/output.ts';
import { runPython } from './python/run.ts';
import { aliasTags, onCurrentSystem, releaseTags, tagsMatching } from './releases.ts';
import { cpuCosts } from './cpu-costs.ts';
import { formatNote } from '../lib/notes/format.ts';

const MB = 1_000_000;

const letters =
  'u=u B=B s=s S=S q=q c=c m=m b=b d=d E=E i=i I=I O=O P=P v=v x=x W=W X=X V=version h=help';

const python = (version: string): Program => ({
  name: 'python3',
  onSigterm: 'default',
  *main(process) {
    // The words after `-c SCRIPT` or `-m MODULE` are not Python's own.
    const all = process.args.slice(1);
    const end = all.findIndex((word) => /^-[a-zA-Z]*[cm]$/.test(word));
    const own = end < 0 ? all : all.slice(0, end + 2);
    const options = parseOptions(own, { flags: pythonFlags, letters, stopsAtOperand: true });
    const words = [...options.operands, ...all.slice(own.length)];
    if (options.invalid !== undefined) {
      process.printError(
        `Unknown option: ${options.invalid}\nTry \`python -h' for more information.\n`,
      );
      return 2;
    }
    if (options.notSimulated !== undefined) return refuseOption(process, options.notSimulated);
    const [script, moduleName] = [options.value('c'), options.value('m')];
    const isServer = moduleName === 'http.server';
    const isUnbuffered = options.has('u') || !/^0*$/.test(process.env['PYTHONUNBUFFERED'] ?? '');
    const output = new BufferedOutput(process, isUnbuffered || process.tty !== undefined);
    process.trap = (signal) => {
      if (signal !== 'SIGINT') return false;
      process.printError(
        isServer ? '\nKeyboard interrupt received, exiting.\n' : 'KeyboardInterrupt\n',
      );
      output.flush();
      process.end(isServer ? 0 : 130);
      return true;
    };
    if (options.has('version')) {
      process.print(`Python ${version}\n`);
      return 0;
    }
    if (isServer) return yield* serve(process, version, words);
    if (script !== undefined) return yield* runPython(output, script, ['-c', ...words]);
    const [first = '-', ...rest] = words;
    if (
      moduleName !== undefined ||
      (first === '-' && process.tty !== undefined && !process.stdin.isReady)
    ) {
      process.printError(`${formatNote('pythonUsage')}\n`);
      return 1;
    }
    const path = normalizePath(first, process.cwd);
    const text = first === '-' ? yield* readAllInput(process) : process.files.read(path);
    if (text !== undefined) return yield* runPython(output, text, [first, ...rest]);
    process.printError(
      `${process.args[0]}: can't open file '${path}': [Errno 2] No such file or directory\n`,
    );
    return 2;
  },
});

function* serve(process: Process, version: string, words: readonly string[]): Coroutine<number> {
  const syntax = { flags: pythonServerFlags, letters: 'b=bind d=directory p=protocol h=help' };
  const options = parseOptions(words, syntax);
  const [port = '8000', extra = options.invalid] = options.operands;
  if (extra !== undefined || !/^\d+$/.test(port)) {
    process.printError(
      'usage: server.py [-h] [--cgi] [-b ADDRESS] [-d DIRECTORY] [-p VERSION] [port]\nserver.py: error: ' +
        `${extra === undefined ? `argument port: invalid int value: '${port}'` : `unrecognized arguments: ${extra}`}\n`,
    );
    return 2;
  }
  reportNotSimulated(process, pythonServerFlags, options.given);
  const folder = normalizePath(options.value('directory') ?? '.', process.cwd);
  const ip = listenAddress(process, options.value('bind') ?? '');
  if (ip === undefined) {
    process.printError('socket.gaierror: [Errno -2] Name or service not known\n');
    return 1;
  }
  const isOpen = serveHttp(process, `${ip}:${port}`, (request, connection) => {
    const response = serveFile(process, version, folder, request);
    const stamp = commonLogTime(process).replace(/ .*/, '').replace(/:/, ' ');
    process.printError(
      `${connection.remote.ip} - - [${stamp}] "${request.method} ${request.path} HTTP/1.1" ${response.status} -\n`,
    );
    return response;
  });
  if (!isOpen) return 1;
  process.print(`Serving HTTP on ${ip} port ${port} (http://${ip}:${port}/) ...\n`);
  yield* take(new Inbox());
  return 0;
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
  cpu: cpuCosts.python,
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
  laterTags: () => ({
    ...releaseTags(
      { '3.10': 21, '3.11': 16, '3.12': 14, '3.13': 15, '3.14': 7 },
      onCurrentSystem(release),
      ['', '-slim', '-alpine'],
    ),
    ...aliasTags({ latest: '3.14.7' }, onCurrentSystem(release), ['', '-slim', '-alpine']),
  }),
  unlistedTag: tagsMatching(/^3\.[5-7](\.1?\d)?(-slim|-alpine)?$/, release),
});
