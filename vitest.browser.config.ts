import { fileURLToPath } from 'node:url';
import { playwright } from '@vitest/browser-playwright';
import { normalizePath } from 'vite';
import { defineConfig, mergeConfig } from 'vitest/config';
import { CHROMIUM_ARGUMENTS, CHROMIUM_PATH } from './build/chromium.ts';
import { prebundle } from './build/prebundle.ts';
import { longLivedPageFlag } from './tools/testing/v8-flags.mjs';
import page from './vite.config.ts';

const simulation = fileURLToPath(new URL('tests/browser/simulation.ts', import.meta.url));

/** Tests that need a real browser, on the modules of the page. */
export default mergeConfig(
  page,
  defineConfig({
    plugins: [prebundle(normalizePath(simulation))],
    test: {
      name: 'browser',
      include: ['tests/browser/**/*.test.ts'],
      // These timeouts only stop tests that hang. A build may be running on the other core.
      testTimeout: 180_000,
      hookTimeout: 180_000,
      expect: { requireAssertions: true, poll: { timeout: 60_000 } },
      browser: {
        enabled: true,
        headless: true,
        screenshotFailures: false,
        viewport: { width: 1280, height: 720 },
        provider: playwright({
          launchOptions: {
            executablePath: CHROMIUM_PATH,
            args: [...CHROMIUM_ARGUMENTS, longLivedPageFlag],
          },
        }),
        instances: [{ browser: 'chromium' }],
      },
    },
  }),
);
