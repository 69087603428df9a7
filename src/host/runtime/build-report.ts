/** The report of a finished build, for the diagram of layers and for lessons. It is not hashed. */
export interface ImageBuildReport {
  readonly type: 'image-build';
  readonly machine: string;
  readonly client: 'docker' | 'podman';
  /** The user who ran it. Podman has a store for each. */
  readonly user: string;
  readonly id: string;
  /** The full references that the image got. */
  readonly names: readonly string[];
  /** The name after `FROM` of the image below its own layers; empty for `scratch`. */
  readonly base: string;
  /** The lowest layer first. */
  readonly layers: readonly ReportedLayer[];
}

export interface ReportedLayer {
  readonly digest: string;
  /** The start of the instruction that made it. */
  readonly instruction: string;
  readonly sizeBytes: number;
  readonly origin: 'base' | 'cached' | 'built';
  /** The first path that it deletes from the layers below; empty if there is none. */
  readonly deleted: string;
}
