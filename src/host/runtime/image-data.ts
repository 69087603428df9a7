/** An image that a user built, as plain data that survives JSON and can be sent between machines. */
import type { JsonObject } from '../../lib/json.ts';

/** A file, directory or symbolic link in a layer. The owner and the group default to root. */
export type LayerEntry =
  | ({ readonly type: 'file'; readonly text: string; readonly mode: number } & LayerOwner)
  | ({ readonly type: 'directory'; readonly mode: number } & LayerOwner)
  | { readonly type: 'link'; readonly target: string };

interface LayerOwner {
  readonly owner?: number;
  readonly group?: number;
}

/** The changes that one instruction made to the file system. */
export interface LayerChanges {
  /** The new and changed entries by absolute path. An executable is a script, or `executable(name)`. */
  readonly entries: Readonly<Record<string, LayerEntry>>;
  /** The absolute paths that were deleted, with everything below them. Applied before `entries`. */
  readonly deleted: readonly string[];
}

export interface Layer extends LayerChanges {
  /** The SHA-256 of the layer's tar archive. */
  readonly digest: string;
  /** The size of its files, as `docker history` shows it. */
  readonly sizeBytes: number;
  /** The size of its archive, which a push or a pull transfers. */
  readonly downloadBytes: number;
}

/** One line of an image's history. Instructions such as CMD add no layer. */
export interface ImageStep {
  /** The instruction as the builder records it, such as `COPY . /app # buildkit`. */
  readonly createdBy: string;
  /** In whole ms since 1970. */
  readonly createdAt: number;
  /** BuildKit writes `buildkit.dockerfile.v0`. */
  readonly comment: string;
  readonly layer?: Layer;
}

/** The defaults for an image's containers, including those that it inherits from its base. */
export interface ImageConfig {
  readonly entrypoint: readonly string[];
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly workingDir: string;
  readonly user: string;
  /** A signal's name or number. Empty means SIGTERM. */
  readonly stopSignal: string;
  /** Such as `80/tcp`. */
  readonly exposedPorts: readonly string[];
  readonly volumes: readonly string[];
  readonly labels: Readonly<Record<string, string>>;
  /** Further fields by Docker's names, such as `Shell` and `Healthcheck`. */
  readonly other?: JsonObject;
}

export interface BuiltImage {
  /** The full reference of the built-in image below its steps. Absent after `FROM scratch`. */
  readonly base?: string;
  /** The steps on top of the base, oldest first. */
  readonly steps: readonly ImageStep[];
  readonly config: ImageConfig;
}
