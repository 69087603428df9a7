/** Plays the first screen's demo for the README's animation. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { chromium } from '@playwright/test';
import { CHROMIUM_ARGUMENTS } from '../../build/chromium.ts';
import { sendFile } from '../../src/cli/bridge/static-files.ts';
import { FrameRecorder } from './frame-recorder.ts';
import { HeldPage } from './held-page.ts';
import { within } from './time-limit.ts';

/** A GIF counts in hundredths of a second. */
export const frameMs = 60;
/** A small window, because a README is only about 850 pixels wide. */
const viewport = { width: 1024, height: 640 };
/** Simulated ms within which the Pod must be replaced, and real ms for the whole recording. */
const healingLimitMs = 20_000;
const recordingLimitMs = 600_000;
/** Repainting only a part of a tile gives edges that depend on the earlier paints. */
const args = [...CHROMIUM_ARGUMENTS, '--disable-partial-raster', '--disable-lcd-text'];

/** Serves a built page, and returns the frames as PNG files. */
export async function recordSelfHealing(built: string, executablePath: string): Promise<Buffer[]> {
  const browser = await chromium.launch({ executablePath, args });
  const server = createServer(({ url = '/' }, out) => void sendFile(built, url, out));
  try {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const { port } = server.address() as AddressInfo;
    const errors: string[] = [];
    const held = await HeldPage.create(browser, viewport, (error) => errors.push(error));
    const recorder = new FrameRecorder(held, frameMs);
    const url = new URL(`http://127.0.0.1:${port}/?lang=en&theme=chart`);
    await within(recordingLimitMs, play(held, recorder, url));
    if (errors.length > 0) throw new Error(errors.join('\n'));
    return recorder.frames;
  } finally {
    await browser.close();
    server.close();
  }
}

async function play({ page }: HeldPage, recorder: FrameRecorder, url: URL): Promise<void> {
  await recorder.open(url);
  const button = page.locator('[data-healing] button');
  if (!(await button.isVisible()))
    throw new Error('the first screen has no button to delete a Pod');
  await recorder.skip(1_000);
  await recorder.record(1_200);
  // The focus ring shows which button is pressed: a screenshot has no pointer.
  await button.focus();
  await recorder.record(600);
  await button.press('Enter');
  await button.blur();
  const healed = page.locator('[data-healing=healed]');
  for (let passed = 0; !(await healed.isVisible()); passed += frameMs) {
    if (passed > healingLimitMs) throw new Error('the Pod was not replaced');
    await recorder.record(frameMs);
  }
  await recorder.record(3_000);
}
