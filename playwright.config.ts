import { defineConfig } from '@playwright/test';
import { CHROMIUM_ARGUMENTS, CHROMIUM_PATH } from './build/chromium.ts';
import { shortLivedPageFlag } from './tools/testing/v8-flags.mjs';

/** `npm test` runs the tests with `@main` in their title, and `npm run test:release` those with `@release`. */
const mainTag = /@main/;
const releaseTag = /@release/;

/** Gives classroom.spec.ts a local address that is not a secure context. */
const insecureLoopback = ['--no-proxy-server', '--host-resolver-rules=MAP 0.0.0.0 127.0.0.1'];

/** Tests the built page in a real browser. Build it first. */
export default defineConfig({
  testDir: 'tests/e2e',
  globalSetup: './tests/e2e/serve-build.ts',
  projects: [
    { name: 'main', grep: mainTag },
    { name: 'features', grepInvert: [mainTag, releaseTag] },
    { name: 'release', grep: releaseTag },
  ],
  fullyParallel: true,
  // One per core of the smallest machine: tests that advance simulated time rarely wait.
  workers: 2,
  // These timeouts only stop tests that hang. They allow for a very busy computer.
  timeout: 300_000,
  expect: { timeout: 60_000 },
  reporter: 'list',
  use: {
    baseURL: `http://127.0.0.1:${process.env['E2E_PORT']}`,
    actionTimeout: 60_000,
    // Keep the actions, console, errors and last screenshot of each failed test. Video and DOM
    // snapshots would cost CPU time in every test: `--trace on` records them.
    trace: { mode: 'retain-on-failure', screenshots: false, snapshots: false, sources: false },
    screenshot: 'only-on-failure',
    viewport: { width: 1440, height: 900 },
    // Without a GPU, each frame of a transition is drawn by the CPU. Some tests turn motion on.
    reducedMotion: 'reduce',
    // The service worker downloads the whole app for each page. Tests of it enable it.
    serviceWorkers: 'block',
    locale: 'en-US',
    permissions: ['clipboard-read', 'clipboard-write'],
    launchOptions: {
      executablePath: CHROMIUM_PATH,
      args: [...CHROMIUM_ARGUMENTS, ...insecureLoopback, shortLivedPageFlag],
    },
  },
});
