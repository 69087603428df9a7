/** A bug report is a session file with an internal error's details, so it replays like any session. */
import { errorDetails } from '../../../lib/error-details.ts';
import type { Director, SessionFile } from '../../../worker/protocol.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { currentNotice, showNotice } from '../../ui/notices.svelte.ts';
import { bugAddress } from '../../session/bug-address.svelte.ts';
import { downloadWithSessions } from './shared-files.ts';

/** The part of the page's state that a bug report needs. */
interface PageState {
  readonly director: Director | undefined;
}

/** The errors that have been offered. A program that restarts would repeat its error forever. */
const offered = new Set<string>();

export async function saveBugReport(
  details: string | undefined,
  session: SessionFile | undefined,
): Promise<void> {
  const report = { ...session, crash: details, browser: navigator.userAgent };
  await downloadWithSessions('kubarium-bug-report.json', report, i18n.current.saveBugReport);
}

/** Shows a notice about an internal error that has not stopped the simulation. */
export function offerBugReport(page: PageState, details: string): void {
  if (offered.has(details)) return;
  offered.add(details);
  // The user may open another session before saving.
  const session = page.director?.export(true).catch(() => undefined);
  const run = async (): Promise<void> => saveBugReport(details, await session);
  const error = i18n.current.internalError(details.slice(0, 200).split('\n')[0] ?? '');
  const address = bugAddress();
  const text = address ? `${error}\n${i18n.current.sendBugReportTo} ${address.text}` : error;
  showNotice({ text, kind: 'bad', action: { text: i18n.current.saveBugReport, run } });
}

/** Offers a bug report for each error that the page's own scripts do not catch. */
export function watchPageErrors(page: PageState): void {
  const onError = (error: unknown): void => {
    // A lost connection or a missing file has its own notice. Monaco cancels work by throwing.
    if (currentNotice()?.kind === 'bad' || !(error instanceof Error) || error.name === 'Canceled')
      return;
    // Browser extensions have another origin.
    if (error.stack?.includes(location.origin)) offerBugReport(page, errorDetails(error));
  };
  addEventListener('error', ({ error }) => onError(error));
  addEventListener('unhandledrejection', ({ reason }) => onError(reason));
}
