/** The parts of a snapshot that come from queries. Each component offers its own while it is mounted. */
import type { PictureView, StepWords } from '../../worker/protocol.ts';

export interface SnapshotParts {
  /** The editor's file as the laptop has it, and the names of all files. */
  readonly editor?: {
    readonly isVisible: boolean;
    readonly path: string;
    readonly names: readonly string[];
    readonly read: { readonly text: string | undefined } | undefined;
  };
  /** The open close-up, and what it was asked for. */
  readonly closeUp?: { readonly subject: string; readonly view: PictureView };
  /** The texts of an incident, which takes a worker to load. */
  readonly incident?: { readonly title: string | undefined; readonly step: StepWords | undefined };
}

const sources = new Set<() => SnapshotParts>();

/** Adds a source to later snapshots. Returns a function that removes it. */
export function offerToSnapshot(source: () => SnapshotParts): () => void {
  sources.add(source);
  return () => sources.delete(source);
}

export const collectSnapshotParts = (): SnapshotParts =>
  Object.assign({}, ...[...sources].map((source) => source())) as SnapshotParts;
