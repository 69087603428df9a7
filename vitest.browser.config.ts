import { playwright } from '@vitest/browser-playwright';
import { defineConfig, mergeConfig } from 'vitest/config';
import { CHROMIUM_ARGUMENTS, CHROMIUM_PATH } from './build/chromium.ts';
import page from './vite.config.ts';

/** Tests that need a real browser, on the modules of the page. */
export default mergeConfig(
  page,
  defineConfig({
    test: {
      name: 'browser',
      include: ['tests/browser/**/*.test.ts'],
      expect: { requireAssertions: true },
      browser: {
        enabled: true,
        headless: true,
        screenshotFailures: false,
        viewport: { width: 1280, height: 720 },
        provider: playwright({
          launchOptions: { executablePath: CHROMIUM_PATH, args: [...CHROMIUM_ARGUMENTS] },
        }),
        instances: [{ browser: 'chromium' }],
      },
    },
  }),
);
