/** Runs the installed nginx on a free local port, with the settings of docs/hosting.md. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { expect } from '@playwright/test';

const program = ['nginx', '/usr/sbin/nginx'].find((name) => spawnSync(name, ['-v']).status === 0);
export const hasNginx = program !== undefined;

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

/** Serves `folder/www`. The configuration and temporary files go into `folder`. */
export async function startNginx(folder: string) {
  const { stderr } = spawnSync(program!, ['-V'], { encoding: 'utf8' });
  const types = join(/--conf-path=(\S+)/.exec(stderr)![1], '../mime.types');
  const port = await freePort();
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'];
  const configuration = `daemon off; master_process off; pid nginx.pid; error_log stderr; events {}
    http {
      include ${types}; access_log off; gzip on; gzip_static on; gzip_vary on;
      ${temporary.map((name) => `${name}_temp_path ${name};`).join(' ')}
      server {
        listen 127.0.0.1:${port}; root www; add_header Cache-Control no-cache;
        location ~ /kubarium/assets/ { add_header Cache-Control "max-age=31536000, immutable"; }
      }
    }`;
  writeFileSync(join(folder, 'nginx.conf'), configuration);
  const args = ['-p', folder, '-c', 'nginx.conf', '-e', 'stderr'];
  const server = spawn(program!, args, { stdio: 'ignore' });
  const exited = once(server, 'exit');
  const origin = `http://127.0.0.1:${port}`;
  await expect.poll(() => fetch(origin).catch(() => undefined)).toBeDefined();
  return { origin, stop: () => (server.kill(), exited) };
}
