/** Sends dropped or chosen files to the marks page, if they are a class's results. */
import type { Source } from '../../workspace/home-files/read-sources.ts';
import { can } from '../../route/capabilities.ts';
import { sessionParts } from '../../state/parts.ts';
import { showCatalogue, navigation } from '../../state/navigation.svelte.ts';
import { areHandedIn, contentOf, listFiles } from './class-files.ts';

/** Returns false if the files are not for marking. While the marks page is open, all files are, except exported progress. */
export async function markFiles(sources: readonly Source[], isSure = false): Promise<boolean> {
  const isForMarking = isSure || navigation.page === 'marks';
  const listed = await listFiles(sources, isForMarking);
  const { files } = listed;
  const [first] = files;
  if (isForMarking && files.length === 1 && first?.kind === 'progress' && can.openSessions) {
    await sessionParts.current.importProgress(contentOf(first));
    return true;
  }
  if (!isForMarking && !areHandedIn(files)) return false;
  const { addFiles } = await import('./add-files.svelte.ts');
  showCatalogue('marks');
  await addFiles(isForMarking ? listed : await listFiles(sources));
  return true;
}
