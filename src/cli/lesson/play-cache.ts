/**
 * Caches playthroughs, so that a changed goal, hint or text is checked without playing again. The
 * key covers all that affects a playthrough: the simulation's code, the world, the setup and the
 * actions.
 */
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { CachedRecording, PlayCache } from '../../lesson/check/play-cache.ts';

const here = path.dirname(fileURLToPath(import.meta.url));

/** Defined by the build. Without it, nothing is cached. */
declare const SIMULATION_HASH: string | undefined;
const simulation = typeof SIMULATION_HASH === 'undefined' ? undefined : SIMULATION_HASH;

/** Returns the cache folder, in this program's node_modules. */
function folderOf(): string {
  const root = path.dirname(here);
  const above = path.dirname(root);
  const modules = path.basename(above) === 'node_modules' ? above : path.join(root, 'node_modules');
  return path.join(modules, '.kubarium', 'lessons');
}

/** The cached playthroughs of one lesson. */
export class FilePlayCache implements PlayCache {
  private readonly file: string;
  private readonly before: ReadonlyMap<string, readonly CachedRecording[]>;
  /** The entries that this run used. Only these are saved. */
  private readonly used = new Map<string, readonly CachedRecording[]>();
  private isChanged = false;

  /** @param name the lesson's id, and anything else that distinguishes its playthroughs. */
  constructor(name: string) {
    this.file = path.join(folderOf(), `${name}.json.gz`);
    this.before = simulation === undefined ? new Map() : this.read();
  }

  find(key: string): readonly CachedRecording[] {
    const found = this.before.get(key) ?? [];
    if (found.length > 0) this.used.set(key, found);
    return found;
  }

  store(key: string, recordings: readonly CachedRecording[]): void {
    this.used.set(key, recordings);
    this.isChanged = true;
  }

  /** Writes the cache. If that fails, the next run plays again. */
  save(): void {
    if (!this.isChanged || simulation === undefined) return;
    const temporary = `${this.file}.${process.pid}`;
    try {
      const text = JSON.stringify({ simulation, plays: [...this.used] });
      mkdirSync(path.dirname(this.file), { recursive: true });
      writeFileSync(temporary, gzipSync(text, { level: 1 }));
      renameSync(temporary, this.file);
    } catch {
      // Without the cache, checks are only slower.
    }
  }

  private read(): Map<string, readonly CachedRecording[]> {
    try {
      const { simulation: own, plays } = JSON.parse(
        gunzipSync(readFileSync(this.file)).toString(),
      ) as {
        readonly simulation: string;
        readonly plays: readonly [string, readonly CachedRecording[]][];
      };
      return new Map(own === simulation ? plays : []);
    } catch {
      return new Map();
    }
  }
}
