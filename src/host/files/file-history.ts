/** Remembers the recent versions of a file system's entries, for pictures. No program reads it. */
import { parentOf } from './file-paths.ts';

interface Version<Entry> {
  /** When it was replaced, in ms since 1970. */
  readonly until: number;
  /** Undefined if nothing was at the path. */
  readonly entry: Entry | undefined;
}

const maxPaths = 1_000;
const maxVersions = 12;
/** Programs write these all the time, and they would push out the rest. */
const busyPaths =
  /^\/(proc\/sys(?!\/net\/ipv4\/ip_forward$)|sys\/fs\/cgroup|dev|var\/lib\/containerd|var\/log\/(pods|containers))\//;

export class FileHistory<Entry> {
  private readonly versions = new Map<string, Version<Entry>[]>();

  /** Notes the entry that is about to be replaced. */
  add(path: string, now: number, read: () => Entry | undefined): void {
    const versions = this.versions.get(path) ?? [];
    if (versions.at(-1)?.until === now || busyPaths.test(path)) return;
    if (versions.push({ until: now, entry: read() }) > maxVersions) versions.shift();
    this.versions.delete(path);
    this.versions.set(path, versions);
    if (this.versions.size > maxPaths)
      this.versions.delete(this.versions.keys().next().value ?? '');
  }

  /** Returns the version that a path had at a time, or undefined if it has not changed since. */
  at(path: string, time: number): Version<Entry> | undefined {
    return this.versions.get(path)?.find(({ until }) => until >= time);
  }

  /** Returns when a path last changed. */
  changedAt(path: string): number | undefined {
    return this.versions.get(path)?.at(-1)?.until;
  }

  /** Returns the names in a directory that have changed, including removed ones. */
  namesIn(directory: string): string[] {
    return [...this.versions.keys()]
      .filter((path) => path !== '/' && parentOf(path) === directory)
      .map((path) => path.slice(path.lastIndexOf('/') + 1));
  }
}
