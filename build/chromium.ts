import { findBrowser } from '../tools/browsers.mjs';

/** If there is no Chromium yet, Playwright's error shows this text as the missing path. */
export const CHROMIUM_PATH = findBrowser('chromium') ?? '(`npm test` downloads Chromium)';

/** Flags that let Chromium run in a container, without background network requests. */
export const CHROMIUM_ARGUMENTS = [
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
] as const;
