/**
 * Writes and reads the compressed copies beside a build's assets. Other files get none: they may be
 * edited, and a web server would go on sending the old copy.
 */
import { readdir, readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Encoding, encodings, isCompressible } from './encodings.ts';

/** A smaller file fits into one packet anyway. */
const minBytes = 1024;

/** The files that every first visit waits for (build/chunks.ts). They are worth a slow compression. */
const firstVisit = /^(index|lessons|panel|controls|console|simulation|extras)-/;

export const isCompressedCopy = (path: string): boolean =>
  encodings.some(
    ({ suffix }) => path.endsWith(suffix) && isCompressible(path.slice(0, -suffix.length)),
  );

/** Returns a file's compressed copy, or compresses `content` if that is missing, damaged or stale. */
export async function compressedContent(
  file: string,
  content: Buffer,
  { suffix, compress, decompress }: Encoding,
  isSmallest = false,
): Promise<Buffer> {
  const copy = await readFile(file + suffix).catch(() => undefined);
  // Modification times prove nothing after a folder was copied or unpacked.
  const original = copy && (await decompress(copy).catch(() => undefined));
  return copy && original?.equals(content) ? copy : compress(content, isSmallest);
}

/** Writes the compressed copies of a build's assets, into the build or into a copy of it. */
export async function writeCompressedCopies(built: string, target: string = built): Promise<void> {
  const names = (await readdir(join(built, 'assets'))).filter(isCompressible);
  async function writeAll(encoding: Encoding, list: readonly string[]): Promise<void> {
    for (const name of list) {
      const file = join(built, 'assets', name);
      const content = await readFile(file);
      if (content.length < minBytes) continue;
      const copy = join(target, 'assets', name + encoding.suffix);
      const compressed = await compressedContent(file, content, encoding, firstVisit.test(name));
      // The folder may be online, and a browser would cache half a copy forever.
      await writeFile(`${copy}.tmp`, compressed);
      await rename(`${copy}.tmp`, copy);
    }
  }
  const lists = [
    ...names.filter((name) => firstVisit.test(name)).map((name) => [name]),
    names.filter((name) => !firstVisit.test(name)),
  ];
  await Promise.all(encodings.flatMap((encoding) => lists.map((list) => writeAll(encoding, list))));
}
