/**
 * Converts between a layer and its tar archive, in which `.wh.NAME` marks a deleted entry. Follows
 * the OCI image specification.
 */
import { bytesOf, textOf } from '../../kernel/bytes.ts';
import { hexDigest } from '../../lib/hashes/sha256.ts';
import { type TarEntry, readTar, writeTar } from '../../lib/formats/tar-archive.ts';
import { normalizePath } from '../files/file-paths.ts';
import { fileSize } from '../files/large-files.ts';
import type { Layer, LayerChanges, LayerEntry } from './image-data.ts';

/** Returns the digest that names a blob. */
export const blobDigestOf = (text: string): string => `sha256:${hexDigest(bytesOf(text))}`;

function tarEntryOf(path: string, entry: LayerEntry): TarEntry {
  const name = path.slice(1);
  if (entry.type === 'link')
    return { name, type: 'link', mode: 0o777, text: entry.target, time: 0 };
  const { type, mode, owner = 0, group = 0 } = entry;
  return entry.type === 'file'
    ? { name, type, mode, owner, group, text: entry.text, time: 0 }
    : { name: `${name}/`, type, mode, owner, group, text: '', time: 0 };
}

/** Returns a layer's archive. It has no times, so the same changes always give the same digest. */
export function layerArchiveOf({ entries, deleted }: LayerChanges): string {
  const whiteout: LayerEntry = { type: 'file', text: '', mode: 0 };
  const all = [
    ...deleted.map((path) => tarEntryOf(path.replace(/[^/]*$/, '.wh.$&'), whiteout)),
    ...Object.entries(entries).flatMap(([path, one]) =>
      path === '/' ? [] : tarEntryOf(path, one),
    ),
  ];
  return textOf(writeTar(all.sort((a, b) => (a.name < b.name ? -1 : 1))));
}

/** Returns the layer of some changes, with its digest and sizes. */
export function createLayer({ entries, deleted }: LayerChanges): Layer {
  const archive = layerArchiveOf({ entries, deleted });
  const sizeBytes = Object.values(entries).reduce(
    (sum, entry) => sum + (entry.type === 'file' ? fileSize(entry.text) : 0),
    0,
  );
  const downloadBytes = fileSize(archive);
  return { entries, deleted, digest: blobDigestOf(archive), sizeBytes, downloadBytes };
}

/** Parses a layer's archive. Returns undefined if it is not a tar archive. */
export function parseLayer(archive: string): Layer | undefined {
  const listed = readTar(bytesOf(archive));
  if (listed === undefined) return undefined;
  const entries: Record<string, LayerEntry> = {};
  const deleted: string[] = [];
  for (const { name, type, mode, text, owner = 0, group = 0 } of listed) {
    const path = normalizePath(`/${name}`);
    const owned = owner > 0 || group > 0 ? { owner, group } : {};
    if (/\/\.wh\.[^/]+$/.test(path))
      deleted.push(path.replace(/\/\.wh\.\.wh\.\.opq$|(\/)\.wh\.(?=[^/]+$)/, '$1'));
    else if (type === 'link') entries[path] = { type, target: text };
    else
      entries[path] = type === 'file' ? { type, text, mode, ...owned } : { type, mode, ...owned };
  }
  return createLayer({ entries, deleted });
}
