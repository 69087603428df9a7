/** Handles what is dropped on the page. */
import { can } from '../route/capabilities.ts';
import { markFiles } from '../teaching/marks/mark-files.ts';
import { offerRestore } from './offer-restore.ts';
import { isOneTextFile, readDroppedFile } from './open-files.ts';
import { downloadOffer } from '../workspace/downloads/offer.svelte.ts';

/** @param entries for each file, its entry if it came from the file system. Only an entry can be a folder. */
export async function readDrop(
  files: readonly File[],
  entries: readonly (FileSystemEntry | null)[],
  target: EventTarget | null,
  edit: (path: string, text: string) => void,
): Promise<void> {
  const [first] = files;
  if (first === undefined) return;
  const isOnOffer = target instanceof Element && target.closest('[data-download-offer]') !== null;
  if (files.length === 1 && (isOnOffer || downloadOffer.matches(first)))
    return downloadOffer.use(first);
  const sources = files.map((file, index) => entries[index] ?? file);
  if (await offerRestore(files)) return;
  if (can.useStorage && (await markFiles(sources))) return;
  if (await isOneTextFile(files, entries))
    return readDroppedFile(first, (text) => edit(first.name, text));
  const { addFiles } = await import('../workspace/home-files/transfer.ts');
  await addFiles(sources);
}
