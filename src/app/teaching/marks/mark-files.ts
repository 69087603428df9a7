/** Sends dropped or chosen files to the marks page, if they are a class's results. */
import type { Source } from '../../workspace/home-files/read-sources.ts';
import { showCatalogue, navigation } from '../../state/navigation.svelte.ts';
import { areHandedIn, listFiles } from './class-files.ts';

/** Returns false if the files are not for marking. While the marks page is open, all files are. */
export async function markFiles(sources: readonly Source[], isSure = false): Promise<boolean> {
  const isForMarking = isSure || navigation.page === 'marks';
  const files = await listFiles(sources, isForMarking);
  if (!isForMarking && !areHandedIn(files)) return false;
  const { markBook } = await import('./mark-book.svelte.ts');
  showCatalogue('marks');
  await markBook.add(files);
  return true;
}
