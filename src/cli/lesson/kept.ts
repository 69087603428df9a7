/**
 * Plays that were kept: whoever changes a goal, a hint or a word has the answer at once. A play is known
 * by all that decides what happens in it: the simulation's program, the world, the setup, the actions.
 */
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { KeptTape, PlayCache } from '../../lesson/check/play-cache.ts';

const here = path.dirname(fileURLToPath(import.meta.url));

/** The build writes it here; without one nothing is kept. */
declare const SIMULATION_HASH: string | undefined;
const simulation = typeof SIMULATION_HASH === 'undefined' ? undefined : SIMULATION_HASH;

/** In the node_modules that this program belongs to: never among the lessons. */
function folderOf(): string {
  const root = path.dirname(here);
  const above = path.dirname(root);
  const modules = path.basename(above) === 'node_modules' ? above : path.join(root, 'node_modules');
  return path.join(modules, '.kubarium', 'lessons');
}

/** The plays of one lesson. */
export class FilePlayCache implements PlayCache {
  private readonly file: string;
  private readonly before: ReadonlyMap<string, readonly KeptTape[]>;
  /** Those that are still of use. */
  private readonly used = new Map<string, readonly KeptTape[]>();
  private isChanged = false;

  /** @param name of the lesson, and of whatever else sets its plays apart. */
  constructor(name: string) {
    this.file = path.join(folderOf(), `${name}.json.gz`);
    this.before = simulation === undefined ? new Map() : this.read();
  }

  find(key: string): readonly KeptTape[] {
    const found = this.before.get(key) ?? [];
    if (found.length > 0) this.used.set(key, found);
    return found;
  }

  keep(key: string, tapes: readonly KeptTape[]): void {
    this.used.set(key, tapes);
    this.isChanged = true;
  }

  /** Writes what was kept; where nothing can be written, the next one plays again. */
  save(): void {
    if (!this.isChanged || simulation === undefined) return;
    const text = JSON.stringify({ simulation, plays: [...this.used] });
    const beside = `${this.file}.${process.pid}`;
    try {
      mkdirSync(path.dirname(this.file), { recursive: true });
      writeFileSync(beside, gzipSync(text, { level: 1 }));
      renameSync(beside, this.file);
    } catch {
      // It is only slower.
    }
  }

  private read(): Map<string, readonly KeptTape[]> {
    try {
      const { simulation: own, plays } = JSON.parse(
        gunzipSync(readFileSync(this.file)).toString(),
      ) as {
        readonly simulation: string;
        readonly plays: readonly [string, readonly KeptTape[]][];
      };
      return new Map(own === simulation ? plays : []);
    } catch {
      return new Map();
    }
  }
}
