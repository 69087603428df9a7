/** The files in the build's `assets/`, for tests that delay or watch their download. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { BUILD_FOLDER } from './serve-build.ts';

/** Returns the matching file names. Throws if there are none, so that a renamed file is noticed. */
export function findAssets(name: RegExp): string[] {
  const files = readdirSync(join(BUILD_FOLDER, 'assets')).filter((file) => name.test(file));
  if (files.length === 0) throw new Error(`No file in the build's assets matches ${name}`);
  return files;
}

/** Delays requests for the matching files until the returned function is called. */
export async function holdAssets(page: Page, name: RegExp): Promise<() => void> {
  const files = findAssets(name);
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.context().route(
    ({ pathname }) => files.some((file) => pathname.endsWith(`/assets/${file}`)),
    async (route) => {
      await released;
      // A reload may have cancelled the request.
      await route.continue().catch(() => undefined);
    },
  );
  return release;
}
