/** `npm start`: sets up, builds, serves, and prints the page's address. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { fail, installPackages, root, tool } from './set-up.mjs';

const host = '127.0.0.1';
const firstPort = Number(process.env.PORT || 4173);
if (!Number.isInteger(firstPort) || firstPort < 0 || firstPort > 65_535)
  fail(`PORT must be a whole number up to 65535, not ${process.env.PORT}`);

installPackages();
console.log('Building…');
tool('vite/bin/vite.js', ['build', '--logLevel', 'warn']);

// Loading TypeScript needs the installed packages.
await import('./register-strip-types.mjs');
const { CSP } = await import('../build/csp.ts');
const { isOwnHost } = await import('../src/cli/bridge/host-names.ts');
const { sendFile } = await import('../src/cli/bridge/static-files.ts');

const server = createServer((request, out) => {
  if (!isOwnHost(request, host))
    return void out.writeHead(403).end('open the address that npm start printed\n');
  if (request.method !== 'GET' && request.method !== 'HEAD')
    return void out.writeHead(405, { allow: 'GET, HEAD' }).end();
  out.setHeader('Content-Security-Policy', CSP);
  void sendFile(join(root, 'dist'), request.url, out);
});
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(0));

const lastPort = Math.min(firstPort + 100, 65_535);
for (let port = firstPort; !server.listening; port += 1) {
  await once(server.listen(port, host), 'listening').catch(({ message }) => {
    if (port === lastPort) fail(`${message}. Set PORT to a free port.`);
  });
}
console.log(`\nKubarium is running: http://${host}:${server.address().port}/\n(Ctrl-C stops it)`);
