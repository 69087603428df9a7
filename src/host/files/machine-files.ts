/** A machine's file system, in which /proc has a directory for each process. */
import { type FileEntry, type FileError, Files, normalizePath } from './files.ts';
import { hasStrictPermissions, privateDirectories } from '../permissions/strict-permissions.ts';

/** Matches the start of a path in a process's directory. */
const processPath = /^\/proc(?=\/(\d+|self)(\/|$))/;

export class MachineFiles extends Files {
  /** Returns the directories of the processes, with paths such as `/1/status`. The world sets this. */
  processDirectories: (() => Files) | undefined;

  /** Returns a function that undoes all changes made from now on, except in mounted trees. */
  snapshot(): () => void {
    const saved = new Map(this.upper);
    return () => {
      const paths = new Set([...this.upper.keys(), ...saved.keys()]);
      this.upper.clear();
      for (const [path, entry] of saved) this.upper.set(path, entry);
      for (const path of paths) this.changed(path);
    };
  }

  override entry(path: string): FileEntry | undefined {
    const inner = pathInProc(path);
    return inner === undefined ? super.entry(path) : this.processDirectories?.().entry(inner);
  }

  override list(path: string): readonly string[] | undefined {
    const inner = pathInProc(path);
    if (inner !== undefined) return this.processDirectories?.().list(inner);
    const names = super.list(path);
    if (names === undefined || normalizePath(path) !== '/proc') return names;
    return [...(this.processDirectories?.().list('/') ?? []), ...names];
  }

  override write(
    path: string,
    text: string,
    mode?: number,
    appended?: string,
  ): FileError | undefined {
    return pathInProc(path) === undefined ? super.write(path, text, mode, appended) : 'EROFS';
  }

  override makeDirectory(path: string): FileError | undefined {
    if (pathInProc(path) !== undefined) return 'EROFS';
    const mode = privateDirectories.get(path);
    if (mode === undefined || this.entry(path) !== undefined || !hasStrictPermissions(this))
      return super.makeDirectory(path);
    return super.makeDirectory(path) ?? this.setAttributes(path, { mode });
  }

  override remove(path: string): FileError | undefined {
    return pathInProc(path) === undefined ? super.remove(path) : 'EPERM';
  }
}

/** Returns a path relative to /proc, if it is in the directory of a process. */
export function pathInProc(path: string): string | undefined {
  if (!path.includes('proc')) return undefined;
  const at = normalizePath(path);
  return processPath.test(at) ? at.slice('/proc'.length) : undefined;
}
