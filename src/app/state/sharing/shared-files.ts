/** Whatever leaves the browser with a session passes through here, and so loses the imported files that it does not need. */
import { mount, unmount } from 'svelte';
import {
  type FileChoice,
  hasImports,
  mapSessions,
  type SharedDocument,
} from '../../../lib/import/shared-files.ts';
import type { Lesson, SessionFile } from '../../../worker/protocol.ts';
import { download } from '../../ui/download.ts';
import { runTask } from '../connection/run-task.ts';
import { sessionParts } from '../parts.ts';
import { i18n } from '../../locales/i18n.svelte.ts';

const TIMEOUT_MS = 300_000;

function sessionsIn(value: unknown): SessionFile[] {
  const found: SessionFile[] = [];
  mapSessions(value, (session) => {
    found.push(session as SessionFile);
    return session;
  });
  return found;
}

/** Rejects if a session cannot be replayed. */
async function leaveOutFiles<Value>(
  value: Value,
  choice: FileChoice,
): Promise<SharedDocument<Value>> {
  const lessons: Record<string, Lesson> = {};
  const sessions = sessionsIn(value).filter((each) => hasImports(each) || 'result' in each);
  for (const id of new Set(sessions.flatMap(({ lesson }) => lesson?.id ?? []))) {
    const module = await sessionParts.current.fetchLesson(id);
    if (module) lessons[id] = module.lesson;
  }
  // A worker cannot take the proxies of Svelte's state.
  const plain: unknown = JSON.parse(JSON.stringify(value));
  const shared = await runTask('leaveOutFiles', [plain, choice, lessons], TIMEOUT_MS);
  return shared as SharedDocument<Value>;
}

/**
 * Shows which imported files the sessions in a value will include, and lets the user change that.
 * Returns undefined if they cancel. Without imported files, it asks nothing.
 *
 * @param action the text of the button that confirms.
 */
export async function askWhichFiles<Value>(
  value: Value,
  action: string,
  choice: FileChoice = {},
): Promise<Value | undefined> {
  if (!sessionsIn(value).some(hasImports)) return value;
  const { default: Dialog } = await import('./SharedFilesDialog.svelte');
  return new Promise((resolve) => {
    const props = {
      action,
      prepare: (chosen: Record<string, boolean>) => leaveOutFiles(value, { ...choice, chosen }),
      onconfirm: (shared?: SharedDocument<unknown>) =>
        resolve(shared ? (shared.document as Value) : value),
      onclose: (): void => void unmount(shown).then(() => resolve(undefined)),
    };
    const shown = mount(Dialog, { target: document.body, props });
  });
}

/**
 * Returns work for a teacher with only the imported files that its replay needs. Work that cannot be
 * replayed here stays whole.
 *
 * @param source the session with all its branches, if the value has only one of them.
 */
export async function withNeededFiles<Value>(
  value: Value,
  source: unknown = value,
): Promise<Value> {
  const sessions = sessionsIn(source).filter(hasImports);
  if (sessions.length === 0) return value;
  const isExact = sessions.some(({ lesson }) => lesson !== undefined);
  return leaveOutFiles(value, { isExact }).then(
    ({ document }) => document,
    () => value,
  );
}

export const downloadSession = (session: SessionFile): Promise<void> =>
  downloadWithSessions('kubarium-session.json', session, i18n.current.exportFile);

/** Downloads a value with sessions as JSON, unless the user cancels the choice of its files. */
export async function downloadWithSessions(
  name: string,
  value: object,
  action: string,
  choice?: FileChoice,
): Promise<void> {
  const shared = await askWhichFiles(value, action, choice);
  if (shared !== undefined) download(name, JSON.stringify(shared));
}
