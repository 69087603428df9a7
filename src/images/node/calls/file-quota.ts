/**
 * Bounds what programs store in files, which is real memory of the browser.
 *
 * Simplified (Node.js): Programs can keep 32 MiB of files in a container, and as much in volumes. Then writing fails
 * with ENOSPC.
 */
import type { Files } from '../../../host/files/files.ts';
import { freeBytesAt } from '../../../host/files/large-writes.ts';
import { formatNote } from '../../../lib/notes/format.ts';
import { HostCallError, type NodeHost } from './host.ts';

const maxMebibytes = 32;
const blockBytes = 4096;
const maxBlocks = (maxMebibytes * 2 ** 20) / blockBytes;

interface Usage {
  readonly blocksByPath: Map<string, number>;
  blocks: number;
}

/** A volume outlives a process, so the count belongs to the file system. */
const usages = new WeakMap<object, Usage>();

const blocksOf = (length: number): number => Math.max(1, Math.ceil(length / blockBytes));

function storedBlocks(files: Files, path: string): number {
  const entry = files.entry(path);
  return entry === undefined ? 0 : blocksOf(entry.type === 'file' ? entry.text.length : 0);
}

function record(usage: Usage, path: string, blocks: number): void {
  usage.blocks += blocks - (usage.blocksByPath.get(path) ?? 0);
  if (blocks === 0) usage.blocksByPath.delete(path);
  else usage.blocksByPath.set(path, blocks);
}

/** Throws ENOSPC unless the entry at a path without links can grow to `length`. */
export function reserveSpace(host: NodeHost, path: string, length: number): void {
  const { process } = host;
  const added = blocksOf(length) - storedBlocks(process.files, path);
  if (added <= 0) return;
  host.spend(20_000);
  if (length > 0 && added * blockBytes > freeBytesAt(process, path))
    throw new HostCallError('ENOSPC');
  const mount = process.files.mountPoints().findLast(({ at }) => `${path}/`.startsWith(`${at}/`));
  const owner = mount?.files ?? process.cgroup ?? process.machine;
  const usage = usages.get(owner) ?? { blocksByPath: new Map<string, number>(), blocks: 0 };
  usages.set(owner, usage);
  if (usage.blocks + added > maxBlocks) {
    // Some of the files may have been deleted.
    host.spend(200 * usage.blocksByPath.size);
    for (const known of usage.blocksByPath.keys())
      record(usage, known, storedBlocks(mount?.files ?? process.files, known));
  }
  if (usage.blocks + added > maxBlocks) {
    const limit = `${maxMebibytes} MiB`;
    throw new HostCallError('ENOSPC', formatNote('limitExceeded', { what: 'the data', limit }));
  }
  record(usage, mount ? mount.from + path.slice(mount.at.length) : path, blocksOf(length));
}
