import { mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';

/** The mode of a file that other accounts cannot read. */
export const ownerOnly = 0o600;

/** Writes a file atomically: after a crash, it has its previous content or the new one. */
export async function replaceFile(
  file: string,
  content: string | Uint8Array,
  mode = ownerOnly,
): Promise<void> {
  const temporary = `${file}.${process.pid}.tmp`;
  await mkdir(dirname(file), { recursive: true });
  try {
    await writeFile(temporary, content, { mode, flush: true });
    await rename(temporary, file);
  } catch (problem) {
    await rm(temporary, { force: true });
    throw problem;
  }
}
