import { normalizePath, type Program } from '../host/index.ts';
import { httpResponse } from '../host/net/http.ts';
import { hasCorrection } from '../lib/corrections.ts';
import { defineImage } from './define-image.ts';
import { pathOf, serveHttp } from './http-server.ts';

/** A minimal tutorial page: busybox's httpd under a shell that handles signals. */
const helloPage: Program = {
  name: 'sh',
  onSigterm: { exitCode: 0 },
  start: (process) => {
    process.print('httpd started\n');
    serveHttp(process, Number(process.env['PORT'] ?? '8000'), (request, { remote }) => {
      const path = `/www${normalizePath(pathOf(request))}`;
      const read = (file: string): string | undefined => process.files.read(normalizePath(file));
      const page = hasCorrection(process.machine, 'missingPages')
        ? (read(`${path}/index.html`) ?? read(path))
        : (read('/www/index.html') ?? '');
      const status = page === undefined ? 404 : 200;
      process.printError(`[::ffff:${remote.ip}]:${remote.port}: response:${status}\n`);
      return httpResponse(status, page ?? '<H1>404 Not Found</H1>\n', {
        'Content-Type': 'text/html',
      });
    });
    return {};
  },
};

export const helloWorld = defineImage({
  repository: 'crccheck/hello-world',
  command: ['/bin/hello-world'],
  env: { PORT: '8000' },
  sizeBytes: 800_000,
  userLand: 'busybox',
  files: { '/www/index.html': '<xmp>\nHello World\n</xmp>\n' },
  programs: { '/bin/hello-world': helloPage },
  tags: { latest: {}, 'v1.0.0': {} },
});
