/** Identifies the sources of a build, so that two versions of a stand-in differ. */
import type { Files } from '../../../host/files/files.ts';
import { blobDigestOf } from '../../../host/runtime/layer.ts';
import type { StandInBuild } from '../../../host/runtime/stand-in-labels.ts';
import { summarize } from '../../../host/runtime/stand-in/run.ts';

/** The text of each source, by its path in the build context. */
export type Sources = Map<string, string>;

/** The earlier builds of one Dockerfile. */
export interface SourceHistory {
  last: Sources | undefined;
  /** The changed files by fingerprint. They are kept, so that the same sources give the same image. */
  readonly changes: Map<string, readonly string[]>;
}

const maxSources = 5_000;
const maxChangedFiles = 10;

/** Adds all files of a directory, except hidden ones. */
export function addAllSources(sources: Sources, files: Files, root: string, below = ''): void {
  for (const name of files.list(root + below) ?? []) {
    if (name.startsWith('.') || sources.size >= maxSources) continue;
    const path = `${below}/${name}`;
    const entry = files.entry(root + path);
    if (entry?.type === 'file') sources.set(path.slice(1), entry.text);
    else if (entry?.type === 'directory') addAllSources(sources, files, root, path);
  }
}

/** Removes the hidden folders at the top. In a home folder, kubectl and Docker write to them. */
export function removeHiddenFolders(sources: Sources): void {
  for (const path of sources.keys()) if (/^\.[^/]*\//.test(path)) sources.delete(path);
}

/** Returns the fingerprint of the sources and their changes, and adds them to the history. */
export function fingerprintSources(
  sources: Sources,
  history: SourceHistory,
): Pick<StandInBuild, 'fingerprint' | 'changedFiles'> {
  const { last = sources, changes } = history;
  const paths = [...sources.keys()].sort();
  const digest = blobDigestOf(JSON.stringify(paths.map((path) => [path, sources.get(path)])));
  const fingerprint = digest.slice('sha256:'.length).slice(0, 8);
  const changed = [...new Set([...paths, ...last.keys()])]
    .filter((path) => sources.get(path) !== last.get(path))
    .map((path) => summarize([path]));
  const more = changed.length - maxChangedFiles;
  const changedFiles =
    changes.get(fingerprint) ??
    (more > 0 ? [...changed.slice(0, maxChangedFiles), `${more} more`] : changed);
  changes.set(fingerprint, changedFiles);
  history.last = sources;
  return { fingerprint, changedFiles };
}
