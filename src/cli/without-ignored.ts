/** Keeps the files that Git ignores out of the session of `run --files --save`, which a teacher gives to a class. */
import type { HomeFile } from '../lib/file-import.ts';
import { findIgnored } from '../lib/import/ignored-files.ts';
import type { SessionFile } from '../session/session-file.ts';
import { leaveOutFiles } from '../session/sharing/leave-out-files.ts';
import { descriptions } from './descriptions.ts';

export interface SessionToSave {
  readonly session: SessionFile;
  /** Say what became of the ignored files. */
  readonly notes: readonly string[];
}

const maxNamed = 10;

/** An ignored file stays only if the script's work depends on its content. All others stay, for those who continue. */
export function withoutIgnored(session: SessionFile, copied: readonly HomeFile[]): SessionToSave {
  const ignored = findIgnored(copied);
  if (ignored.size === 0) return { session, notes: [] };
  const chosen = Object.fromEntries(
    copied.flatMap(({ path }) => (ignored.has(path) ? [] : [[path, true]])),
  );
  const { document, files } = leaveOutFiles(session, { chosen, isExact: true }, descriptions);
  const note = (start: string, isIncluded: boolean): string[] => {
    const paths = files
      .filter(({ isIgnored, form }) => isIgnored && (form === 'included') === isIncluded)
      .map(({ path }) => path);
    const more = paths.length > maxNamed ? [`and ${paths.length - maxNamed} more`] : [];
    return paths.length === 0
      ? []
      : [`${start}: ${[...paths.slice(0, maxNamed), ...more].join(', ')}`];
  };
  return {
    session: document,
    notes: [
      ...note('ignored files whose content is not saved', false),
      ...note('ignored files that are saved, because the script needs them', true),
    ],
  };
}
