/** The random numbers of one site. See "Random values" in README.md. */
import { SeededRandom } from './random.ts';
import { sharedPurposes } from './shared-purposes.ts';
import type { Ms } from './time.ts';

/** All streams start anew after this time, so that those of deleted objects do not pile up. */
const periodMs: Ms = 3_600_000;

export class RandomStreams {
  private readonly seed: number;
  private readonly site: string;
  private readonly shared: SeededRandom | undefined;
  /** By purpose and subject. */
  private readonly streams = new Map<string, SeededRandom>();
  private period = 0;

  constructor(seed: number, site: string, hasSharedStream: boolean) {
    this.seed = seed;
    this.site = site;
    this.shared = hasSharedStream ? new SeededRandom(seed, site) : undefined;
  }

  get(purpose: string, subject: string, now: Ms): SeededRandom {
    if (this.shared !== undefined && sharedPurposes.has(purpose)) return this.shared;
    const period = Math.floor(now / periodMs);
    if (period !== this.period) this.streams.clear();
    this.period = period;
    const key = subject === '' ? purpose : `${purpose}: ${subject}`;
    let stream = this.streams.get(key);
    if (stream === undefined) {
      const name = `${period}, ${this.site}, ${key}`;
      stream = new SeededRandom(secondHash(name, this.seed), name);
      this.streams.set(key, stream);
    }
    return stream;
  }
}

/** A generator takes 32 bits from its name. With only those, a large cluster would get equal uids. */
function secondHash(text: string, hash: number): number {
  for (let i = 0; i < text.length; i++) {
    hash = Math.imul(hash ^ text.charCodeAt(i), 0x85ebca6b);
    hash ^= hash >>> 15;
  }
  return hash;
}
