import type { Site } from '../../kernel/index.ts';
import { nicAddress } from './fabric.ts';

/** The settings of the netem qdisc, which delays and drops outgoing packets. */
export interface NetemSettings {
  /** The fraction of packets that are lost, from 0 to 1. */
  loss: number;
  extraDelayMs: number;
  /** The maximum random delay added to each packet. Packets stay in order. */
  jitterMs: number;
}

/** The netem qdisc on a Pod's eth0. A machine's is part of its `Nic`. */
export class Netem implements NetemSettings {
  loss = 0;
  extraDelayMs = 0;
  jitterMs = 0;
  private readonly site: Site;
  private readonly namespace: string;
  private readonly queue: (() => void)[] = [];

  constructor(site: Site, namespace: string) {
    this.site = site;
    this.namespace = namespace;
  }

  /** Calls `send` after the delay. Returns false if the packet is lost. */
  enqueue(send: () => void): boolean {
    const { site, namespace } = this;
    if (this.loss > 0 && site.randomFor('packet loss').fraction() < this.loss) return false;
    const jitter =
      this.jitterMs > 0 ? site.randomFor('packet delay').fraction() * this.jitterMs : 0;
    this.queue.push(send);
    site.after(this.extraDelayMs + jitter, nicAddress, { type: 'dequeue', namespace });
    return true;
  }

  /** Sends the oldest packet. */
  dequeue(): void {
    this.queue.shift()?.();
  }
}
