/** Records and compares the work of which a saved state has no copy. */
import { digestOf, maskGeneratedValues } from '../../lib/output-digest.ts';
import type { WorkDigests } from '../session-file.ts';
import type { StateDifference } from './compare-states.ts';
import type { ObservedWorld } from './replay-engine.ts';

export function digestsOf({
  definition,
  machines,
  remoteFiles,
  edits,
}: ObservedWorld): WorkDigests {
  const files = definition.machines.flatMap(
    ({ name }) => machines.get(name)?.execFiles.list() ?? remoteFiles?.get(name)?.execFiles ?? [],
  );
  return {
    edits: edits.list().map(([name, changes]) => [name, digestOf(changes)]),
    files: files.map(([name, digest]) => [maskGeneratedValues(name), digest]),
  };
}

/** Returns the edits and files that differ in a replay. A file that only the replay has is no loss. */
export function compareDigests(
  saved: WorkDigests | undefined,
  replayed: WorkDigests | undefined,
): StateDifference[] {
  if (saved === undefined || replayed === undefined) return [];
  const edits = [...lacking(saved.edits, replayed.edits), ...lacking(replayed.edits, saved.edits)];
  return [
    ...[...new Set(edits)].map((object) => ({ what: 'changed', object }) as const),
    ...[...new Set(lacking(saved.files, replayed.files))].map(
      (object) => ({ what: 'file', object }) as const,
    ),
  ];
}

/** Returns the names of the pairs that the second list lacks. */
function lacking(wanted: WorkDigests['files'], present: WorkDigests['files']): string[] {
  const found = new Set(present.map(String));
  return wanted.flatMap((pair) => (found.has(String(pair)) ? [] : pair[0]));
}
