/** Opens files that the user imports or drops on the page. */
import { decodeUnicode, markedEncoding } from '../../lib/text/unicode.ts';
import { cleanPastedText, type SessionFile } from '../../worker/protocol.ts';
import { can } from '../route/capabilities.ts';
import { readFileText } from '../session/read-file.ts';
import { lifecycle } from '../state/lifecycle.svelte.ts';
import { navigation } from '../state/navigation.svelte.ts';
import { sessionParts } from '../state/parts.ts';
import { importSession } from '../state/sessions/saved-sessions.ts';
import { currentNotice, showNotice, closeNotice, notify } from '../ui/notices.svelte.ts';
import { checkSession, isRefusal } from '../session/check.ts';
import { i18n } from '../locales/i18n.svelte.ts';
import { refusalText } from '../session/refusals.ts';
import { offerRestore } from './offer-restore.ts';
import { isOwnFormat } from './own-format.ts';

/** Opens a session file, a progress file, an exam's file or a lesson pack. A lesson's result, or several files, go to the marks page. */
export async function readSessions(files: readonly File[]): Promise<void> {
  const [file] = files;
  if (file && files.length === 1 && (await importIfProgress(file))) return;
  if (await offerRestore(files)) return;
  const { markFiles } = await import('../teaching/marks/mark-files.ts');
  if (file === undefined || (await markFiles(files, files.length > 1))) return;
  const text = await readFileText(file);
  if (text !== undefined) await openSessionText(text, file.name);
}

/** Whether dropped files are one text file, to be opened. Anything else is copied to the laptop. */
export async function isOneTextFile(
  files: readonly File[],
  entries: readonly (FileSystemEntry | null)[],
): Promise<boolean> {
  const [file] = files;
  if (file === undefined || files.length > 1 || entries[0]?.isDirectory === true) return false;
  return !/\.(zip|tgz|gz)$/i.test(file.name) && !(await isBinary(file));
}

/**
 * Opens a text file that was dropped on the page. Its content decides: a session is replayed, whatever
 * its name, and any other text goes to the editor.
 */
export async function readDroppedFile(file: File, edit: (text: string) => void): Promise<void> {
  if (await importIfProgress(file)) return;
  const text = await readFileText(file);
  if (text === undefined) return;
  if (isOwnFormat(text, file.name)) await openSessionText(text, file.name);
  else edit(cleanPastedText(text));
}

/** Imports a progress file. Returns false for any other file. */
async function importIfProgress(file: File): Promise<boolean> {
  const start = decodeUnicode(new Uint8Array(await file.slice(0, 2048).arrayBuffer()));
  if (!/"format"\s*:\s*"kubarium-progress"/.test(start)) return false;
  await sessionParts.current.importProgress(file);
  return true;
}

/** Whether a file starts with control characters that no text has, not even in UTF-16. */
async function isBinary(file: File): Promise<boolean> {
  const bytes = new Uint8Array(await file.slice(0, 2048).arrayBuffer());
  return (
    markedEncoding(bytes) === undefined &&
    bytes.some((_, at) => at > 1 && bytes.subarray(at - 2, at + 1).every((byte) => byte < 9))
  );
}

export async function openSessionText(text: string, file: string): Promise<void> {
  if (/"format"\s*:\s*"kubarium-lessons"/.test(text)) {
    const isForTeacher =
      /"teacher"\s*:\s*\{/.test(text) ||
      (navigation.page === 'plans' && /"plan"\s*:\s*\{/.test(text));
    if (isForTeacher)
      return (await import('../teaching/plan/import-plan.ts')).importPlan(text, file);
    return (await import('../learning/packs/open-pack.ts')).openPackText(text, file);
  }
  if (/"format"\s*:\s*"kubarium-exam"/.test(text)) {
    const { openExamText } = await import('../exams/review/open-exam-file.ts');
    if (await openExamText(text)) return;
  }
  const { parseLenientJson: savedJson } = await import('../../worker/saved.ts');
  const found = savedJson(text);
  const session =
    'value' in found
      ? checkSession(found.value)
      : { error: 'damaged' as const, detail: found.problem, place: found };
  if (!isRefusal(session)) return openSession(session, file);
  notify(refusalText(session, 'file'), 'bad');
}

async function openSession(session: SessionFile, file: string): Promise<void> {
  closeNotice();
  await importSession(session, 'file', () => void reportImport(session, file));
}

async function reportImport(session: SessionFile, file: string): Promise<void> {
  const [shown, text] = [currentNotice(), i18n.current.sessionImported];
  // A warning stays: it lists differences, or says why a later file was refused.
  if (shown?.kind === 'bad') showNotice({ ...shown, text: `${shown.text}\n${file}: ${text}` });
  else if (can.useStorage) notify(text, 'good');
  if (!('result' in session)) return;
  const opened = lifecycle.session;
  const { verifyCertificate } = await import('../learning/progress/certificate.ts');
  await verifyCertificate(session, opened);
}
