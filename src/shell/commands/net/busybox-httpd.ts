/**
 * BusyBox's `httpd`, which serves the files of a directory.
 *
 * Simplified (Container images; note busyboxCgi): BusyBox's `httpd` has no CGI and no httpd.conf.
 */
import { bindTcp, listenAddress, splitHostPort } from '../../../host/net/bind.ts';
import { errnoMessage } from '../../../host/files/errno.ts';
import { normalizePath, type Process, type Program } from '../../../host/index.ts';
import { type HttpResponse, httpResponse, reasons } from '../../../host/net/http.ts';
import { serveHttp } from '../../../host/net/serve-http.ts';
import { failWith } from '../../command.ts';
import { isPort } from './nc.ts';
import { readOptions } from '../../../host/processes/options.ts';
import { showNote } from '../../../host/notes/not-simulated.ts';

const options = { simulated: 'f h= p= v' };

export const busyboxHttpd: Program = {
  name: 'httpd',
  onSigterm: 'default',
  options,
  start: (process) => {
    const words = readOptions(process, options);
    if (typeof words === 'number') {
      process.end(words);
      return {};
    }
    const { has, value } = words;
    const home = normalizePath(value('h') ?? '.', process.cwd);
    const [host, portText] = splitHostPort(value('p') ?? '80');
    const port = Number(portText);
    const ip = listenAddress(process, host);
    const refuse = (problem: string) => {
      process.end(failWith(process, problem));
      return {};
    };
    if (process.files.stat(home)?.type !== 'directory')
      return refuse(`can't change directory to '${value('h') ?? ''}': No such file or directory`);
    if (!isPort(port) || ip === undefined) return refuse(`bad address '${value('p') ?? ''}'`);
    // The port is opened before the server goes to the background, so that errors are reported.
    const probe = bindTcp(process, { ip, port }, () => ({ received: () => undefined }));
    if (typeof probe === 'string') return refuse(`bind: ${errnoMessage(probe)}`);
    probe.close();
    if (!has('f')) {
      process.machine.spawn({
        program: busyboxHttpd,
        args: [...process.args, '-f'],
        parent: process,
      });
      process.end(0);
      return {};
    }
    const listener = serveHttp(
      process,
      port,
      ({ path }, { remote }) => {
        const response = respond(process, home, normalizePath(path.replace(/\?.*/s, '')));
        if (path.startsWith('/cgi-bin/') && response.status === 200)
          showNote(process, 'busyboxCgi');
        if (has('v'))
          process.printError(`[::ffff:${remote.ip}]:${remote.port}: response:${response.status}\n`);
        return response;
      },
      ip,
    );
    return listener === undefined ? refuse('bind: Address already in use') : {};
  },
};

function respond({ files }: Process, home: string, path: string): HttpResponse {
  const isFolder = files.stat(home + path)?.type === 'directory';
  const file = home + path + (isFolder ? '/index.html' : '');
  const text = files.read(file);
  const type = text === undefined || file.endsWith('.html') ? 'text/html' : 'text/plain';
  const title = `404 ${reasons[404] ?? ''}`;
  const missing = `<HTML><HEAD><TITLE>${title}</TITLE></HEAD>\n<BODY><H1>${title}</H1>\nThe requested URL was not found\n</BODY></HTML>\n`;
  return httpResponse(text === undefined ? 404 : 200, text ?? missing, {
    Connection: 'close',
    'Content-type': type,
  });
}
