/**
 * Records a page frame by frame. The simulation, the page's timers and its animations stand still
 * between two frames, so the frames do not depend on the computer's speed.
 */
import type { HeldPage } from './held-page.ts';

declare const window: Window & { paintCallbacks: Partial<AnimationFrameProvider> };

export class FrameRecorder {
  /** The frames so far, as PNG files. */
  readonly frames: Buffer[] = [];
  private readonly held: HeldPage;
  private readonly frameMs: number;

  constructor(held: HeldPage, frameMs: number) {
    this.held = held;
    this.frameMs = frameMs;
  }

  /** Opens an address with all clocks stopped. */
  async open(url: URL): Promise<void> {
    const { page, devTools } = this.held;
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    // Playwright's clock also stops animation frames, but the page takes its updates in them.
    await page.context().addInitScript(() => {
      const request = requestAnimationFrame;
      window.paintCallbacks = {
        requestAnimationFrame: (callback) => request(() => callback(performance.now())),
        cancelAnimationFrame,
      };
    });
    await page.clock.pauseAt(Date.now() + 60_000);
    await page.context().addInitScript(() => void Object.assign(window, window.paintCallbacks));
    await devTools.send('Animation.enable');
    await devTools.send('Animation.setPlaybackRate', { playbackRate: 0 });
    await this.held.openHeld(url);
  }

  /** Plays `ms` without recording it. */
  async skip(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += this.frameMs) await this.step();
  }

  async record(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += this.frameMs) {
      await this.step();
      this.frames.push(await this.held.capture());
    }
  }

  private async step(): Promise<void> {
    const { held, frameMs } = this;
    await held.advance(frameMs);
    await held.waitUntilDrawn();
    await held.page.clock.fastForward(frameMs);
    await held.waitUntilDrawn();
    await held.page.evaluate((ms) => {
      for (const animation of document.getAnimations()) {
        if (animation.playState !== 'running') continue;
        const time = Number(animation.currentTime) + ms;
        if (time >= Number(animation.effect?.getComputedTiming().endTime)) animation.finish();
        else animation.currentTime = time;
      }
    }, frameMs);
    await held.waitUntilDrawn();
  }
}
