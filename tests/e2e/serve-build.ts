/** Playwright's global setup: serves `dist` as `npm start` does, but uncompressed. */
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { resolve } from 'node:path';
import { CSP } from '../../build/csp.ts';
import { sendFile } from '../../src/cli/bridge/static-files.ts';

export const BUILD_FOLDER = resolve(
  import.meta.dirname,
  '../..',
  process.env['E2E_BUILD'] ?? 'dist',
);

/** Starts the server, and returns the function that stops it. */
export default async function serveBuild(): Promise<() => void> {
  // Idle connections stay open: unlike a browser, `route.fetch` fails if one closes as it is reused.
  const server = createServer({ keepAliveTimeout: 0 }, ({ url = '/' }, out) => {
    out.setHeader('Content-Security-Policy', CSP);
    // Each test downloads the page again, and decompressing it would take 7% of the CPU time.
    delete out.req.headers['accept-encoding'];
    void sendFile(BUILD_FOLDER, url, out);
  });
  const port = Number(process.env['E2E_PORT'] ?? 0);
  await new Promise<void>((listening) => server.listen(port, '127.0.0.1', listening));
  // Playwright's workers inherit the environment, and load the configuration again.
  process.env['E2E_PORT'] = String((server.address() as AddressInfo).port);
  return () => void server.close();
}
