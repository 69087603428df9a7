/**
 * Runs a module in Chromium. Learners run the simulation there, and it needs about 40% less CPU time
 * than in Node 20.
 */
import { chromium } from 'playwright';
import { build, type Rolldown } from 'vite';
import { CHROMIUM_ARGUMENTS, CHROMIUM_PATH } from '../build/chromium.ts';
import { descriptions } from '../build/descriptions.mjs';
import { embeddedNodeAssets } from '../build/node/plugins.ts';
import { longLivedPageFlag } from '../tools/testing/v8-flags.mjs';

export interface ChromiumModule<Exports extends Record<string, (...args: never[]) => unknown>> {
  /** Calls an exported function. Its arguments and its result travel as JSON. */
  call<Name extends keyof Exports & string>(
    name: Name,
    ...args: Parameters<Exports[Name]>
  ): Promise<Awaited<ReturnType<Exports[Name]>>>;
  /** Ends the browser, even during a call. */
  close(): Promise<void>;
}

/** Returns a script that puts a module's exports into the global `loaded`. */
export async function bundleAsScript(entry: string): Promise<string> {
  const [{ output }] = (await build({
    configFile: false,
    plugins: [descriptions(), embeddedNodeAssets()],
    logLevel: 'warn',
    build: {
      write: false,
      minify: false,
      target: 'esnext',
      lib: { entry, formats: ['iife'], name: 'loaded' },
      rolldownOptions: { output: { strict: true } },
    },
  })) as [Rolldown.RolldownOutput];
  return output[0].code;
}

/** @param entry the absolute path of a module that uses nothing of Node. */
export async function loadInChromium<Exports extends Record<string, (...args: never[]) => unknown>>(
  entry: string,
): Promise<ChromiumModule<Exports>> {
  const content = await bundleAsScript(entry);
  const browser = await chromium.launch({
    executablePath: CHROMIUM_PATH,
    args: [...CHROMIUM_ARGUMENTS, longLivedPageFlag],
  });
  const page = await browser.newPage();
  await page.addScriptTag({ content });
  return {
    async call(name, ...args) {
      const result = await page.evaluate(
        `(async () => JSON.stringify([await loaded.${name}(...${JSON.stringify(args)})]))()`,
      );
      return JSON.parse(result as string)[0];
    },
    close: () => browser.close(),
  };
}
