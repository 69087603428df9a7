/** Turns the current values of cells into changes, by comparing them with those written before. */
import type { CellChange, CellValues, Part } from './cells.ts';

/** Estimates of the heap: for a change with its id, and for a character of a value's JSON. */
const changeBytes = 140;
const characterBytes = 2;

/** The cells that hold the end of a growing list or text. */
interface Log {
  readonly pieces: { readonly key: number; readonly length: number }[];
  length: number;
}

export class CellWriter {
  private changes: CellChange[] = [];
  /** The JSON of each cell, by id. It is empty for the pieces of a log, which never change. */
  private readonly written = new Map<string, string>();
  private readonly lists = new Map<Part, readonly unknown[]>();
  private readonly logs = new Map<string, Log>();
  private pieceCount = 0;

  /** Sets a cell, or deletes it if the value is undefined. */
  set<Name extends Part>(part: Name, key: string | number, value?: CellValues[Name]): void {
    const id = `${part}/${key}`;
    const json = value && JSON.stringify(value);
    const known = this.written.get(id);
    if (json === known) return;
    if (json === undefined) this.written.delete(id);
    else this.written.set(id, json);
    const bytes = changeBytes + characterBytes * (json?.length ?? 0);
    this.changes.push({ id, part, value, isNew: known === undefined, bytes });
  }

  /** Sets all cells of a part. An item that has not changed must be the same object. */
  setAll<Name extends Part>(
    part: Name,
    items: readonly CellValues[Name][],
    keyOf: (item: CellValues[Name]) => number,
  ): void {
    const before = (this.lists.get(part) ?? []) as typeof items;
    let same = 0;
    while (same < items.length && items[same] === before[same]) same += 1;
    const others = new Map(before.slice(same).map((item) => [keyOf(item), item]));
    for (const item of items.slice(same)) {
      const key = keyOf(item);
      if (others.get(key) !== item) this.set(part, key, item);
      others.delete(key);
    }
    for (const key of others.keys()) this.set(part, key);
    this.lists.set(part, items.slice());
  }

  /** Adds a piece of `length` items or characters to a log. */
  append<Name extends Part>(
    part: Name,
    name: string,
    value: CellValues[Name],
    { length, bytes }: { readonly length: number; readonly bytes: number },
  ): void {
    if (length === 0) return;
    const log = this.logOf(part, name);
    const key = (this.pieceCount += 1);
    const id = `${part}/${key}`;
    log.pieces.push({ key, length });
    log.length += length;
    this.written.set(id, '');
    this.changes.push({ id, part, value, isNew: true, bytes: changeBytes + bytes });
  }

  /** Deletes the pieces before a log's last `length` items. Returns how many pieces remain. */
  trim(part: Part, name: string, length: number): number {
    const log = this.logOf(part, name);
    const { pieces } = log;
    for (let [first] = pieces; first && log.length - first.length >= length; [first] = pieces) {
      pieces.shift();
      log.length -= first.length;
      this.set(part, first.key);
    }
    return pieces.length;
  }

  /** Removes and returns the changes. */
  drain(): readonly CellChange[] {
    // A copy has no spare capacity.
    const changes = this.changes.slice();
    this.changes = [];
    return changes;
  }

  private logOf(part: Part, name: string): Log {
    const log = this.logs.get(`${part}/${name}`) ?? { pieces: [], length: 0 };
    this.logs.set(`${part}/${name}`, log);
    return log;
  }
}
