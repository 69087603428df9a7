/** Measures the main thread's script time per frame, for three cluster sizes. */
import type { AddressInfo } from 'node:net';
import { measureInChromium } from './chromium.ts';
import { type Measurement, median } from './measure.ts';

const SIZES = [
  { pods: 30, nodes: 2 },
  { pods: 300, nodes: 3 },
  { pods: 3_000, nodes: 60 },
] as const;
const FRAMES = 60;
/** Loaded from source, because the built page has no fixtures with thousands of Pods. */
const MEASURE = '/src/scene/fixtures/frame-times.ts';
const THEME = '/src/app/ui/theme.css';

/** Returns nothing without Chromium. */
export function measureFrames(bareMs: number): Promise<readonly Measurement[]> {
  return measureInChromium(async (browser) => {
    const { createServer } = await import('vite');
    const server = await createServer({
      logLevel: 'silent',
      server: { port: 0, host: '127.0.0.1' },
    });
    try {
      await server.listen();
      const { port } = server.httpServer?.address() as AddressInfo;
      const page = await browser.newPage();
      // Any idle page of this origin works, such as the module's own source.
      await page.goto(`http://127.0.0.1:${port}${MEASURE}`);
      const figures: Measurement[] = [];
      for (const { pods, nodes } of SIZES) {
        const files = { scene: MEASURE, theme: THEME };
        const times = await page.evaluate(timesOf, { pods, nodes, count: FRAMES, files });
        const ms = median(times);
        const aim = pods === 3_000 ? { aim: '<= 16' } : {};
        const name = `script time per frame, ${pods} Pods`;
        figures.push({ name, value: ms, unit: 'ms', ...aim, bareSteps: ms / bareMs });
      }
      return figures;
    } finally {
      await server.close();
    }
  });
}

/** Runs on the page. */
async function timesOf(what: {
  pods: number;
  nodes: number;
  count: number;
  files: { scene: string; theme: string };
}): Promise<number[]> {
  await import(/* @vite-ignore */ what.files.theme);
  const scene = (await import(/* @vite-ignore */ what.files.scene)) as {
    frameTimes(pods: number, nodes: number, frames: number): number[];
  };
  return scene.frameTimes(what.pods, what.nodes, what.count);
}
