/**
 * The writable layer of a file system: its entries by absolute path. A node's layer has the files of
 * all its Pods, so it keeps an index and totals, each from the first time that it is asked for.
 */
import { parentOf } from './file-paths.ts';
import { allocatedBytes } from './large-files.ts';

/** The fields of an entry that the layer reads. */
type LayerEntry =
  | 'removed'
  | { readonly type: string; readonly text?: string; readonly isGenerated?: true };

/** Each total is updated on every write, so only a few are kept. */
const totalsMax = 8;

const bytesOf = (entry: LayerEntry | undefined): number =>
  typeof entry !== 'object' || entry.isGenerated ? 0 : allocatedBytes(entry.text ?? '');

export class FileLayer<T extends LayerEntry> extends Map<string, T> {
  /** The paths in each directory. */
  private children: Map<string, Set<string>> | undefined;
  /** The bytes below some directories, by their path with a trailing slash. */
  private totals: Map<string, number> | undefined;

  override set(path: string, entry: T): this {
    this.count(path, entry);
    this.index(path);
    return super.set(path, entry);
  }

  override delete(path: string): boolean {
    this.count(path, undefined);
    const siblings = this.children?.get(parentOf(path));
    if (siblings?.delete(path) && siblings.size === 0) this.children?.delete(parentOf(path));
    return super.delete(path);
  }

  override clear(): void {
    this.children = this.totals = undefined;
    super.clear();
  }

  /** Returns the paths of the entries in a directory, including removed ones. */
  pathsIn(directory: string): Iterable<string> {
    if (this.children === undefined) {
      this.children = new Map();
      for (const path of this.keys()) this.index(path);
    }
    return this.children.get(directory) ?? [];
  }

  /** Returns the space that the files take whose paths start with `prefix`. */
  bytesBelow(prefix: string): number {
    let sum = this.totals?.get(prefix);
    if (sum !== undefined) return sum;
    sum = 0;
    for (const [path, entry] of this) if (path.startsWith(prefix)) sum += bytesOf(entry);
    if (this.totals === undefined || this.totals.size >= totalsMax) this.totals = new Map();
    this.totals.set(prefix, sum);
    return sum;
  }

  private index(path: string): void {
    const { children } = this;
    if (children === undefined || path === '/') return;
    children.set(parentOf(path), (children.get(parentOf(path)) ?? new Set<string>()).add(path));
  }

  private count(path: string, entry: T | undefined): void {
    const { totals } = this;
    if (totals === undefined) return;
    const added = bytesOf(entry) - bytesOf(this.get(path));
    // The notes of large files can claim any size, and a sum of such numbers is not exact.
    if (Math.abs(added) > 2 ** 40) return void (this.totals = undefined);
    for (const [prefix, sum] of totals)
      if (path.startsWith(prefix)) totals.set(prefix, sum + added);
  }
}
