/**
 * Limits the total bytes buffered for all connections, so that slow clients cannot exhaust memory.
 */
import type { Duplex } from 'node:stream';

/** The interval between checks, in real ms. */
const checkIntervalMs = 500;

export class SlowClientLimit {
  private readonly maxBufferedBytes: number;
  private readonly sockets = new Set<Duplex>();
  private timer: NodeJS.Timeout | undefined;

  /** @param maxBufferedBytes the limit for all connections together. */
  constructor(maxBufferedBytes: number) {
    this.maxBufferedBytes = maxBufferedBytes;
  }

  add(socket: Duplex): void {
    this.sockets.add(socket);
    this.timer ??= setInterval(() => this.enforce(), checkIntervalMs).unref();
    socket.once('close', () => {
      this.sockets.delete(socket);
      if (this.sockets.size > 0) return;
      clearInterval(this.timer);
      this.timer = undefined;
    });
  }

  /** Drops the connections with the largest buffers until the total is within the limit. */
  private enforce(): void {
    let sum = 0;
    for (const { writableLength } of this.sockets) sum += writableLength;
    if (sum <= this.maxBufferedBytes) return;
    const slowest = [...this.sockets].toSorted((a, b) => b.writableLength - a.writableLength);
    for (const socket of slowest) {
      if (sum <= this.maxBufferedBytes) return;
      sum -= socket.writableLength;
      socket.destroy();
    }
  }
}
