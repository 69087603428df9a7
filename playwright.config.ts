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

/** The built page in a real browser: build it first. */
export default defineConfig({
  testDir: 'tests/e2e',
  fullyParallel: true,
  // One for each core of the smallest machine: tests that advance simulated time seldom wait.
  workers: 2,
  // Nothing is timed: these only end what hangs, on the busiest computer.
  timeout: 300_000,
  expect: { timeout: 60_000 },
  reporter: 'list',
  use: {
    baseURL: address,
    actionTimeout: 60_000,
    // Actions, console and errors of each failed test, and its last screen. A film and DOM snapshots
    // would cost CPU time in every test: `--trace on` records them.
    trace: { mode: 'retain-on-failure', screenshots: false, snapshots: false, sources: false },
    screenshot: 'only-on-failure',
    viewport: { width: 1440, height: 900 },
    // It fetches the whole program for each page; tests of what it does allow it.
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
