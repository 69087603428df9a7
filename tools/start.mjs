/** `npm start`: sets up, builds, serves, and prints the page's address. */
import { spawn } from 'node:child_process';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { installPackages, root, tool } from './set-up.mjs';

installPackages();
console.log('Building…');
tool('vite/bin/vite.js', ['build', '--logLevel', 'warn']);

const port = await freePort(Number(process.env.PORT ?? 4173));
const server = spawn(
  process.execPath,
  [
    join(root, 'node_modules/vite/bin/vite.js'),
    'preview',
    '--host',
    '127.0.0.1',
    '--port',
    String(port),
    '--strictPort',
    '--logLevel',
    'warn',
  ],
  { cwd: root, stdio: ['ignore', 'pipe', 'inherit'] },
);
server.on('exit', (code) => process.exit(code ?? 0));
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => server.kill(signal));

/** The wait below needs no timeout: this process exits if the server fails to start. */
const url = `http://127.0.0.1:${port}/`;
while (
  !(await fetch(url).then(
    ({ ok }) => ok,
    () => false,
  ))
) {
  await new Promise((done) => setTimeout(done, 100));
}
console.log(`\nKubarium is running: ${url}\n(Ctrl-C stops it)`);

/** Returns the first free port, starting at `from`. */
async function freePort(from) {
  for (let at = from; ; at += 1) {
    const probe = createServer();
    const isFree = await new Promise((done) => {
      probe.once('error', () => done(false)).listen(at, '127.0.0.1', () => done(true));
    });
    if (!isFree && at < from + 100) continue;
    await new Promise((done) => probe.close(done));
    return at;
  }
}
