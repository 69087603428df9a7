/** Identifies a file across the containers of a machine, for locks and Unix sockets. */
import { type Files, normalizePath, type Process } from '../../host/index.ts';

/** Returns the file system that holds a path, and the path in it. */
export function locateFile(process: Process, path: string): { files: Files; path: string } {
  // In the images, /var/run is a link to /run.
  let [files, at] = [process.files, normalizePath(path).replace(/^\/var\/run\//, '/run/')];
  for (;;) {
    const inside = `${at}/`;
    const mount = files.mountPoints().findLast((one) => inside.startsWith(`${one.at}/`));
    if (mount === undefined) return { files, path: at };
    [files, at] = [mount.files, normalizePath(`${mount.from}/${at.slice(mount.at.length)}`)];
  }
}

/** Values that running processes attach to files. A value is dropped when its process exits. */
export class FileRegistry<Value> {
  private readonly values = new WeakMap<object, Map<string, Value>>();

  get(process: Process, path: string): Value | undefined {
    const [map, key] = this.slotOf(process, path);
    return map.get(key);
  }

  set(process: Process, path: string, value: Value): void {
    const [map, key] = this.slotOf(process, path);
    map.set(key, value);
    process.onExit(() => {
      if (map.get(key) === value) map.delete(key);
    });
  }

  private slotOf(process: Process, path: string): [Map<string, Value>, string] {
    const file = locateFile(process, path);
    // Each process has its own view of a container's root, so the view cannot be the key.
    const isInRoot = file.files === process.files;
    const owner = isInRoot ? process.machine : file.files;
    const map = this.values.get(owner) ?? new Map<string, Value>();
    this.values.set(owner, map);
    return [map, isInRoot ? `${process.container}:${file.path}` : file.path];
  }
}

const locks = new FileRegistry<Process>();

/** Takes an exclusive lock until the process exits. Returns the holder if another process has it. */
export function lockFile(process: Process, path: string): Process | undefined {
  const holder = locks.get(process, path);
  if (holder === undefined) locks.set(process, path, process);
  return holder === process ? undefined : holder;
}
