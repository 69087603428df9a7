/** Exports and imports the progress file, which has everything that the browser stores for a learner. */
import { isObject } from '../../../lib/json.ts';
import { parseLenientJson } from '../../../worker/saved.ts';
import { progress } from '../../learning/progress/progress.svelte.ts';
import { can } from '../../route/capabilities.ts';
import { readFileText } from '../../session/read-file.ts';
import { slotOfLesson } from '../../session/session-slots.ts';
import { hasWork } from '../../session/work.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { openDrafts } from '../../state/sessions/open-drafts.svelte.ts';
import { openStored } from '../../state/sessions/saved-sessions.ts';
import { keeper, saver } from '../../state/sessions/saver.ts';
import { stall } from '../../state/stall-recovery.ts';
import { world } from '../../state/world.svelte.ts';
import { requestPersistence } from '../../storage/persistence.ts';
import { storageMessages } from '../../storage/messages.ts';
import { notify } from '../../ui/notices.svelte.ts';
import { offersAids } from '../../workspace/guide.ts';
import { damagedValues, type PartName, parts } from './progress-parts.ts';
import { downloadWithSessions } from '../../state/sharing/shared-files.ts';

const FORMAT = 'kubarium-progress';
/** About the longest text that a browser can hold. */
const MAX_BYTES = 500 * 2 ** 20;

const partNames = Object.keys(parts) as PartName[];

export async function exportProgress(): Promise<void> {
  if (lifecycle.hasStarted && !stall.isStalled) await saver.saveNow();
  const onError = (): void => notify(storageMessages.current.exportIncomplete, 'bad');
  const fields = partNames.map(async (name) => [name, await parts[name].export(onError)] as const);
  const file = {
    ...{ format: FORMAT, version: 1, ...progress.export() },
    ...Object.fromEntries(await Promise.all(fields)),
    damaged: damagedValues(),
  };
  await downloadWithSessions(
    'kubarium-progress.json',
    file,
    storageMessages.current.exportProgress,
    { isExact: true },
  );
}

export async function importProgressFile(file: File): Promise<void> {
  const text = await readFileText(file, MAX_BYTES);
  if (text !== undefined) await importProgress(text);
}

/** Merges a progress file into the stores, and names what was left out. Files of earlier releases have no parts. */
async function importProgress(text: string): Promise<void> {
  const file = parseProgressFile(text);
  if (typeof file === 'string') return notify(file, 'bad');
  if (can.joinClass) {
    const { confirmImport } = await import('../../teaching/classroom/confirm-import.ts');
    if (!(await confirmImport(file['name']))) return;
  }
  notify(storageMessages.current.importing, 'good');
  progress.import(file);
  requestPersistence();
  const incomplete: PartName[] = [];
  for (const name of partNames.filter((each) => file[each] !== undefined)) {
    if (!(await parts[name].import(file[name]).catch(() => false))) incomplete.push(name);
  }
  if (file['sessions'] !== undefined && can.openSessions) await showImportedWork();
  const words = storageMessages.current;
  if (incomplete.length === 0) notify(words.imported, 'good');
  else notify(words.importedPartly(incomplete.map((name) => words.parts[name])), 'bad');
}

/** Returns the file's fields, or the message that refuses it. */
function parseProgressFile(text: string): Record<string, unknown> | string {
  const words = storageMessages.current;
  const found = parseLenientJson(text);
  if (!('value' in found))
    return text.includes(FORMAT) ? words.damagedFile(found.line, found.column) : words.notProgress;
  const { value } = found;
  if (!isObject(value) || value['format'] !== FORMAT) return words.notProgress;
  if (value['version'] === 1 || value['version'] === '1') return value;
  return typeof value['version'] === 'number' ? words.newerFile : words.notProgress;
}

/** Replaces an untouched session, as in a new browser, by the imported one. */
async function showImportedWork(): Promise<void> {
  await lifecycle.started;
  const { lessonId } = world;
  const open = await world.director?.export(true);
  if (open === undefined || (hasWork(open) && !lifecycle.isDemo) || !offersAids.current) return;
  if (!openDrafts.current.isEmpty) return;
  const key =
    lessonId === undefined ? (await keeper.earlier())[0]?.tab : (await slotOfLesson(lessonId)).key;
  if (key !== undefined && key !== keeper.slot?.key) await openStored(key);
}
