/** Reaches the texts in an imported file, also in UTF-16 or in a chart's archive. */
import { gzipSync } from 'fflate';
import { decodeTextFile } from '../../api/text-file.ts';
import { bytesOf, textOf } from '../../kernel/bytes.ts';
import { type HomeFile, maxImportMegabytes } from '../../lib/file-import.ts';
import { gunzipWithin } from '../../lib/formats/gunzip.ts';
import { readTar, type TarEntry, writeTar } from '../../lib/formats/tar-archive.ts';

function entriesOf({ path, text }: HomeFile): readonly TarEntry[] | undefined {
  if (!/\.(tgz|tar\.gz)$/i.test(path)) return undefined;
  try {
    return readTar(gunzipWithin(bytesOf(text), maxImportMegabytes * 2 ** 20, 'bytes in one file'));
  } catch {
    return undefined;
  }
}

/** Returns the file with each of its texts changed. Without a change, it keeps its bytes. */
export function mapTexts(file: HomeFile, change: (plain: HomeFile) => string): HomeFile {
  const entries = entriesOf(file);
  if (entries !== undefined) {
    const changed = entries.map((entry) => ({
      ...entry,
      text: mapTexts({ path: entry.name, text: entry.text }, change).text,
    }));
    const isSame = changed.every(({ text }, index) => text === entries[index]?.text);
    return isSame ? file : { ...file, text: textOf(gzipSync(writeTar(changed), { mtime: 0 })) };
  }
  const decoded = /^[\udcfe\udcff]{2}/.test(file.text) && decodeTextFile(bytesOf(file.text));
  const plain = typeof decoded === 'string' ? decoded : file.text;
  const text = change({ path: file.path, text: plain });
  return text === plain ? file : { ...file, text };
}

export function textsOf(files: readonly HomeFile[]): HomeFile[] {
  const found: HomeFile[] = [];
  const collect = (plain: HomeFile): string => {
    found.push(plain);
    return plain.text;
  };
  for (const file of files) mapTexts(file, collect);
  return found;
}
