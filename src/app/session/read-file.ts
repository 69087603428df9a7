/** Reads a file that the user has chosen or dropped. */
import { i18n } from '../locales/i18n.svelte.ts';
import { notify } from '../ui/notices.svelte.ts';

/** The size limit. A session file is a few kilobytes; manifests can be larger. */
export const FILE_MAX = 32 * 1024 * 1024;

/**
 * Returns a file's text in any Unicode encoding. On failure, shows a notice and returns undefined.
 */
export async function readFileText(file: File, maxBytes = FILE_MAX): Promise<string | undefined> {
  if (file.size > maxBytes) {
    notify(i18n.current.tooLarge(`${file.name}, ${Math.ceil(file.size / 1024 / 1024)} MB`), 'bad');
    return undefined;
  }
  const { decodeTextFile: savedText } = await import('../../worker/saved.ts');
  const text = savedText(new Uint8Array(await file.arrayBuffer()));
  if (typeof text === 'string') return text;
  notify(i18n.current.fileNoUnicode(text.line), 'bad');
  return undefined;
}
