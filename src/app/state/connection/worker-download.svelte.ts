/**
 * Downloads the worker's script into the browser's cache before the worker starts, because a worker
 * reports no progress.
 */
import { workerUrl } from './new-worker.ts';
import { workerBytes } from '../opening.ts';

/** A download that receives nothing for this long has failed. */
const SILENCE_MS = 30_000;
/** The pause before another attempt doubles after each failure, up to the maximum. */
const FIRST_PAUSE_MS = 500;
const MAX_PAUSE_MS = 8_000;
/** The longest time for which another download may go first. */
const MAX_YIELD_MS = 4_000;

class WorkerDownload {
  /** Undefined while nothing is being received. */
  percent = $state<number | undefined>();
  /** The failed attempts since a worker last started. */
  failures = $state(0);
  #turn: Promise<unknown> | undefined;

  /** Lets a small download go first, which would otherwise share a slow connection with this one. */
  yieldTo(download: Promise<void>): void {
    this.#turn = Promise.race([
      download,
      new Promise((resolve) => setTimeout(resolve, MAX_YIELD_MS)),
    ]);
  }

  /** Downloads the script and calls `start`. Repeats both until they succeed. */
  async run<Started>(start: () => Promise<Started>): Promise<Started> {
    await this.#turn;
    for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS)) {
      try {
        if (workerBytes !== undefined) await this.#download(workerBytes);
        const started = await start();
        this.failures = 0;
        return started;
      } catch {
        this.failures += 1;
        await new Promise((resolve) => setTimeout(resolve, pauseMs));
      }
    }
  }

  async #download(totalBytes: number): Promise<void> {
    const request = new AbortController();
    const abortLater = () => setTimeout(() => request.abort(), SILENCE_MS);
    let timer = abortLater();
    try {
      // After a failure, the cache may hold an error page.
      const cache = this.failures > 0 ? 'no-cache' : 'default';
      const { ok, body, headers } = await fetch(workerUrl, {
        cache,
        priority: 'low',
        signal: request.signal,
      });
      if (!ok || body === null) throw new Error('the server did not send the worker');
      // The worker would download it a second time.
      if (/no-store/i.test(headers.get('cache-control') ?? '')) return request.abort();
      const reader = body.getReader();
      let receivedBytes = 0;
      for (let part = await reader.read(); !part.done; part = await reader.read()) {
        clearTimeout(timer);
        timer = abortLater();
        receivedBytes += part.value.length;
        this.percent = Math.min(100, Math.floor((100 * receivedBytes) / totalBytes));
      }
    } finally {
      clearTimeout(timer);
      this.percent = undefined;
    }
  }
}

export const workerDownload = new WorkerDownload();
