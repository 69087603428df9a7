import { type AddressInfo, createServer } from 'node:net';
import { defineConfig } from '@playwright/test';
import { CHROMIUM_ARGUMENTS, CHROMIUM_PATH } from './build/chromium.ts';

/** Returns a port that nothing listens on. */
async function freePort(): Promise<string> {
  const server = createServer();
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  const { port } = server.address() as AddressInfo;
  await new Promise((closed) => server.close(closed));
  return String(port);
}

// Playwright's workers load this file again, and inherit the port through the environment.
const PORT = (process.env['E2E_PORT'] ??= await freePort());
const address = `http://127.0.0.1:${PORT}`;

/** Tests the built page in a real browser. Build it first. */
export default defineConfig({
  testDir: 'tests/e2e',
  fullyParallel: true,
  // One per core of the smallest machine: tests that advance simulated time rarely wait.
  workers: 2,
  // These timeouts only stop tests that hang. They allow for a very busy computer.
  timeout: 300_000,
  expect: { timeout: 60_000 },
  reporter: 'list',
  use: {
    baseURL: address,
    actionTimeout: 60_000,
    // Keep the actions, console, errors and last screenshot of each failed test. Video and DOM
    // snapshots would cost CPU time in every test: `--trace on` records them.
    trace: { mode: 'retain-on-failure', screenshots: false, snapshots: false, sources: false },
    screenshot: 'only-on-failure',
    viewport: { width: 1440, height: 900 },
    // The service worker downloads the whole app for each page. Tests of it enable it.
    serviceWorkers: 'block',
    locale: 'en-US',
    permissions: ['clipboard-read', 'clipboard-write'],
    launchOptions: { executablePath: CHROMIUM_PATH, args: [...CHROMIUM_ARGUMENTS] },
  },
  webServer: {
    command: `node node_modules/vite/bin/vite.js preview --port ${PORT} --strictPort --host 127.0.0.1`,
    url: address,
    // A server that is already there may serve another checkout's build.
    reuseExistingServer: false,
  },
});
