/** Copies the user's files to the laptop's home folder, and downloads that folder. */
import { mount, unmount } from 'svelte';
import {
  checkImport,
  type HomeFile,
  ImportError,
  windowsScriptsOf,
} from '../../../lib/file-import.ts';
import { type ListedFile, ListingBudget } from '../../../lib/import/listing.ts';
import { type Chapter, selectFiles } from '../../../lib/import/select-files.ts';
import { writeZip } from '../../../lib/import/zip.ts';
import { world } from '../../state/world.svelte.ts';
import { download } from '../../ui/download.ts';
import { closeNotice, notify, showNotice } from '../../ui/notices.svelte.ts';
import type { Notice } from '../../ui/notice.ts';
import { offersDeployment } from '../deploy/availability.ts';
import { withZipNames } from '../encodings/zip-names.ts';
import ChapterDialog from './ChapterDialog.svelte';
import { listSources, readFiles, type Source } from './read-sources.ts';
import { homeFileMessages } from './messages.ts';
import { inputFor } from './files-input.ts';

/** Copies files as one input of the session, and says what happened. If they are too many, it asks which. */
export const addFiles = (sources: readonly Source[]): Promise<void> =>
  withNotices(async () => {
    const { listed, budget } = await withZipNames(sources, async (decodeName) => {
      const counted = new ListingBudget();
      return { listed: await listSources(sources, counted, decodeName), budget: counted };
    });
    await copy(listed, budget, []);
  });

/** Says that files are being read, and why nothing was copied if that fails. */
async function withNotices(work: () => Promise<void>): Promise<void> {
  notify(homeFileMessages.current.reading, 'good');
  try {
    await work();
  } catch (problem) {
    if (!(problem instanceof ImportError)) throw problem;
    notify(homeFileMessages.current.refused(problem.problem), 'bad');
  }
}

async function copy(
  listed: readonly ListedFile<File>[],
  budget: ListingBudget,
  chosen: readonly string[],
): Promise<void> {
  const { files: selected, leftOut, chapters } = selectFiles(listed, chosen);
  const choose = (): void =>
    askForChapters(chapters, (names) => void withNotices(() => copy(listed, budget, names)));
  if (selected === undefined) return choose();
  const files = await readFiles(selected);
  const replaced = checkImport(files, (await world.director?.homeFiles()) ?? []);
  await world.act(await inputFor(files));

  const words = homeFileMessages.current;
  const count = files.filter(({ path }) => !path.endsWith('/')).length;
  const scripts = windowsScriptsOf(files);
  const skipped = leftOut.map(words.leftOut);
  if (budget.skippedLinks > 0) skipped.push(words.skippedLinks(budget.skippedLinks));
  if (budget.skipped.size > 0) skipped.push(shortList([...budget.skipped]));
  const notice: Notice = {
    text:
      words.copied(count, placesOf(files)) +
      (replaced.length > 0 ? words.replaced(replaced.length) : '') +
      (skipped.length > 0 ? words.skipped(skipped) : '') +
      (scripts.length > 0 ? words.windowsScripts(shortList(scripts)) : ''),
    kind: scripts.length > 0 ? 'bad' : 'good',
    ...(leftOut.length > 0 &&
      chapters.length > 1 && { offer: { text: words.addChapters, run: choose } }),
  };
  showNotice(notice);
  if (offersDeployment()) await (await import('../deploy/open-offer.ts')).offerAfterCopy(notice);
}

function askForChapters(
  chapters: readonly Chapter[],
  onchoose: (names: readonly string[]) => void,
): void {
  closeNotice();
  const props = { chapters, onchoose, onclose: (): void => void unmount(shown) };
  const shown = mount(ChapterDialog, { target: document.body, props });
}

const placesOf = (files: readonly HomeFile[]): string =>
  shortList([...new Set(files.map(({ path }) => `~/${path.split('/')[0] ?? ''}`))]);

const shortList = (names: readonly string[]): string =>
  [...names.slice(0, 4), ...(names.length > 4 ? ['…'] : [])].join(', ');

/** Downloads the home folder as it is at the time that is shown. */
export async function downloadHome(): Promise<void> {
  const files = await world.director?.homeFiles();
  if (files !== undefined) download('kubarium-home.zip', writeZip('kubarium-home', files));
}
