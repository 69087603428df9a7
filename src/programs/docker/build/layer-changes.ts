/** Finds the changes that an instruction made to a file system. */
import type { FileEntry, Files } from '../../../host/files/files.ts';
import type { LayerChanges, LayerEntry } from '../../../host/runtime/built-image.ts';

/** Returns an entry as plain data, with an owner only if that is not root. */
export function layerEntryOf(entry: FileEntry): LayerEntry {
  if (entry.type === 'link') return { type: 'link', target: entry.target };
  const { mode, owner = 0, group = 0 } = entry;
  const rest = owner === 0 && group === 0 ? { mode } : { mode, owner, group };
  return entry.type === 'file'
    ? { type: 'file', text: entry.text, ...rest }
    : { type: 'directory', ...rest };
}

/** Runs `change`, and returns the entries that it wrote. */
export function recordWrites(files: Files, change: () => void): LayerChanges {
  const paths = new Set<string>();
  const stop = files.watch((path) => paths.add(path));
  change();
  stop();
  const entries: Record<string, LayerEntry> = {};
  for (const path of paths) {
    const entry = files.entry(path);
    if (entry !== undefined) entries[path] = layerEntryOf(entry);
  }
  return { entries, deleted: [] };
}

/** The paths that the runtime provides to each container. They are in no layer. */
const runtimePaths = /^\/(dev|proc|sys|etc\/(hosts|hostname|resolv\.conf))$/;

function isSame(a: LayerEntry, b: LayerEntry): boolean {
  const fields = new Map<string, unknown>(Object.entries(a));
  const others = Object.entries(b);
  return fields.size === others.length && others.every(([key, value]) => fields.get(key) === value);
}

/**
 * Compares a container's files with those of its image.
 * @param mounts the paths at which something was mounted.
 */
export function diffFiles(before: Files, after: Files, mounts: readonly string[]): LayerChanges {
  const entries: Record<string, LayerEntry> = {};
  const deleted: string[] = [];
  const provided = [...mounts, '/etc/hosts'];
  const visit = (folder: string, isNew: boolean): boolean => {
    let hasChanged = false;
    const old = isNew ? [] : (before.list(folder || '/') ?? []);
    for (const name of new Set([...old, ...(after.list(folder || '/') ?? [])])) {
      const path = `${folder}/${name}`;
      if (runtimePaths.test(path) || mounts.includes(path)) continue;
      const [was, is] = [isNew ? undefined : before.entry(path), after.entry(path)];
      const isReplaced = was !== undefined && was.type !== is?.type;
      if (isReplaced) deleted.push(path);
      const hasNewContent = is?.type === 'directory' && visit(path, was?.type !== 'directory');
      const isOnlyForMount = was === undefined && provided.some((at) => at.startsWith(`${path}/`));
      const isWritten =
        is !== undefined &&
        (hasNewContent || !isOnlyForMount) &&
        (was === undefined || !isSame(layerEntryOf(was), layerEntryOf(is)));
      if (isWritten) entries[path] = layerEntryOf(is);
      hasChanged ||= isReplaced || isWritten || hasNewContent;
    }
    return hasChanged;
  };
  visit('', false);
  return { entries, deleted };
}
