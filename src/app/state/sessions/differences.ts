/** Describes how a session saved by an earlier version differs now. */
import { describeDifference } from '../../../lib/session-difference.ts';
import type { SessionDifference, SessionFile } from '../../../worker/protocol.ts';
import { i18n, translated } from '../../locales/i18n.svelte.ts';
import { messages as english } from '../../locales/en/session-differences.ts';
import { notify } from '../../ui/notices.svelte.ts';
import { downloadSession } from '../sharing/shared-files.ts';

const differenceMessages = translated(
  english,
  import.meta.glob('../../locales/*/session-differences.ts', { eager: true }),
);

/** The notice scrolls, but nobody reads more differences than these. */
const MAX_SHOWN = 200;

/** Shows the differences, and offers the original session for download. */
export function showDifferences(
  differences: readonly SessionDifference[],
  session: SessionFile,
  isKept: boolean,
): void {
  const run = (): void => void downloadSession(session);
  notify(describeAll(differences, isKept), 'bad', { text: i18n.current.download, run });
}

/** Lists the first differences, one on each line, and counts the others. */
function describeAll(differences: readonly SessionDifference[], isKept: boolean): string {
  const messages = differenceMessages.current;
  const shown = differences
    .slice(0, MAX_SHOWN)
    .map((one) => `• ${describeDifference(one, messages)}`);
  const more = differences.length - shown.length;
  const head = isKept ? messages.headWithOriginal : messages.head;
  return [head, ...shown, ...(more === 0 ? [] : [messages.more(more)])].join('\n');
}
