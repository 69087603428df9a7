/** Copies the user's files to the laptop's home folder, and downloads that folder. */
import {
  checkImport,
  type HomeFile,
  ImportBudget,
  ImportError,
  windowsScriptsOf,
} from '../../../lib/file-import.ts';
import { world } from '../../state/world.svelte.ts';
import { download } from '../../ui/download.ts';
import { notify } from '../../ui/notices.svelte.ts';
import { readSources, type Source } from './read-sources.ts';
import { homeFileMessages } from './messages.ts';
import { writeZip } from './zip.ts';
import { sessionHasRoomFor } from './session-room.ts';

/** Copies files as one input of the session, and says what happened. */
export async function addFiles(sources: readonly Source[]): Promise<void> {
  const words = homeFileMessages.current;
  const budget = new ImportBudget();
  try {
    const files = await readSources(sources, budget);
    const replaced = checkImport(files, (await world.director?.homeFiles()) ?? []);
    const input = { type: 'files', files } as const;
    if (!(await sessionHasRoomFor(input))) throw new ImportError({ type: 'session-full' });
    await world.act(input);
    const count = files.filter(({ path }) => !path.endsWith('/')).length;
    const scripts = windowsScriptsOf(files);
    notify(
      words.copied(count, placesOf(files)) +
        (replaced.length > 0 ? words.replaced(replaced.length) : '') +
        (budget.skipped.size > 0 ? words.skipped(shortList([...budget.skipped])) : '') +
        (scripts.length > 0 ? words.windowsScripts(shortList(scripts)) : ''),
      scripts.length > 0 ? 'bad' : 'good',
    );
  } catch (problem) {
    if (!(problem instanceof ImportError)) throw problem;
    notify(words.refused(problem.problem), 'bad');
  }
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
