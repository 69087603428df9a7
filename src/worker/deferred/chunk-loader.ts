/**
 * Loads the chunks into which the build splits the worker (build/first-visit.ts). Deferred code is reached
 * through numbered slots. Reading an empty slot loads its chunk synchronously, so the simulation cannot
 * tell what was loaded before. In development there are no chunks.
 */
import { failChunkLoad, throwIfChunkLoadFailed } from './chunk-failure.ts';

export interface ChunkManifest {
  /** A hash of all chunks. It is part of each file name. */
  readonly version: string;
  readonly names: readonly string[];
  /** The number of slots of each chunk. Slots are numbered through all chunks. */
  readonly sizes: readonly number[];
  /** For some words such as `kubectl apply`, the chunks that a command with them is likely to need. */
  readonly hints: Readonly<Record<string, readonly number[]>>;
}

export const chunkFileName = ({ names, version }: ChunkManifest, chunk: number): string =>
  `chunk-${names[chunk]}.${chunk}-${version}.js`;

export interface ScriptLoader {
  loadSync(url: string): void;
  load(url: string): Promise<unknown>;
}

type Callable = (this: unknown, ...args: unknown[]) => unknown;

export class ChunkLoader {
  private readonly manifest: ChunkManifest;
  private readonly scripts: ScriptLoader;
  private readonly chunkOfSlot: readonly number[];
  private readonly slots: unknown[];
  /** The functions that evaluate the values which were not read yet. */
  private readonly initializers = new Map<number, () => unknown>();
  private readonly wrappers = new Map<number, Callable>();
  private readonly loaded = new Set<number>();
  private readonly attempts = new Map<number, number>();
  private prefetches = 0;

  constructor(manifest: ChunkManifest, scripts: ScriptLoader) {
    this.manifest = manifest;
    this.scripts = scripts;
    this.chunkOfSlot = manifest.sizes.flatMap((size, chunk) => Array<number>(size).fill(chunk));
    this.slots = this.chunkOfSlot.map(() => undefined);
  }

  /** The globals that the built code calls: see build/emit.ts. */
  get globals() {
    const { slots, wrappers } = this;
    const read = (slot: number): unknown => slots[slot] ?? this.fill(slot);
    return {
      $: read,
      /** Returns a function that loads the real one only when it is called. */
      $$(slot: number): Callable {
        if (!wrappers.has(slot)) {
          wrappers.set(slot, function (...args) {
            return (read(slot) as Callable).apply(this, args);
          });
        }
        return wrappers.get(slot) as Callable;
      },
      $define: this.define.bind(this),
    };
  }

  get isPrefetching(): boolean {
    return this.prefetches > 0;
  }

  /** The URLs of the chunks that are not loaded. */
  get missing(): string[] {
    return this.unloaded(this.manifest.names.keys()).map((chunk) => this.urlOf(chunk));
  }

  /** Fetches all missing chunks in parallel. Rejects if one of them fails. */
  loadAll(): Promise<void> {
    return this.load(this.manifest.names.keys());
  }

  /** Fetches in parallel the chunks that the commands in a text would load one after the other. */
  async prefetch(text: string): Promise<void> {
    const words = new Set(text.match(/[\w-]+/g));
    const hints = Object.entries(this.manifest.hints).filter(([hint]) =>
      hint.split(' ').every((word) => words.has(word)),
    );
    const chunks = this.unloaded(hints.flatMap(([, hinted]) => hinted));
    if (chunks.length === 0) return;
    this.prefetches += 1;
    // A chunk that fails here is requested again when it is needed.
    await this.load(chunks).catch(() => undefined);
    this.prefetches -= 1;
  }

  private async load(chunks: Iterable<number>): Promise<void> {
    const loads = this.unloaded(chunks).map((chunk) => {
      const attempt = this.attempts.get(chunk) ?? 0;
      this.attempts.set(chunk, attempt + 1);
      // Browsers remember a failed import for as long as the worker lives, so a retry needs a new URL.
      return this.scripts.load(this.urlOf(chunk) + (attempt === 0 ? '' : `?try=${attempt}`));
    });
    await Promise.allSettled(loads);
    await Promise.all(loads);
  }

  private unloaded(chunks: Iterable<number>): number[] {
    return [...new Set(chunks)].filter((chunk) => !this.loaded.has(chunk));
  }

  private urlOf(chunk: number): string {
    return `./${chunkFileName(this.manifest, chunk)}`;
  }

  private fill(slot: number): unknown {
    const chunk = this.chunkOfSlot[slot] as number;
    if (!this.loaded.has(chunk)) {
      throwIfChunkLoadFailed();
      try {
        this.scripts.loadSync(this.urlOf(chunk));
      } catch {
        failChunkLoad();
      }
      // A server or proxy may answer with something else than the chunk.
      if (!this.loaded.has(chunk)) failChunkLoad();
    }
    const initialize = this.initializers.get(slot);
    if (initialize !== undefined) {
      this.slots[slot] = initialize();
      this.initializers.delete(slot);
    }
    return this.slots[slot];
  }

  /** Installs a chunk. It may arrive twice, if it was needed while it was being prefetched. */
  private define(chunk: number, functions: Callable[], values: (() => unknown)[]): void {
    if (this.loaded.has(chunk)) return;
    this.loaded.add(chunk);
    let slot = this.chunkOfSlot.indexOf(chunk);
    for (const each of functions) this.slots[slot++] = each;
    for (const each of values) this.initializers.set(slot++, each);
  }
}
