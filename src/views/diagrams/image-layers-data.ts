import type { PodSummary } from './pod-summary-data.ts';

export interface ImageLayersData {
  /** The image's name without Docker Hub's address, or its short id if it has no name. */
  readonly name: string;
  /** The first 12 digits of its id. */
  readonly id: string;
  readonly sizeBytes: number;
  /** The lowest first. All layers of the base image are one entry. */
  readonly layers: readonly LayerSummary[];
  readonly places: readonly LayerPlace[];
  /** The number of nodes that are left out. */
  readonly moreNodes: number;
}

export interface LayerSummary {
  /** Such as `COPY . /app`, cut to one line. */
  readonly instruction: string;
  readonly sizeBytes: number;
  /** Where the image's last build got it. */
  readonly origin: 'base' | 'cached' | 'built';
  /** The number of layers that it stands for. */
  readonly count: number;
  /** The first path that it deletes from the layers below; empty if there is none. */
  readonly deleted: string;
}

/** A machine's image store, or a registry. */
export interface LayerPlace {
  readonly kind: 'builder' | 'registry' | 'node';
  readonly name: string;
  /** Whether it has each entry of `layers`. */
  readonly has: readonly boolean[];
  /** Whether it has the image itself, and not only layers that other images share with it. */
  readonly hasImage: boolean;
  /** A Pod on that node that names the image. */
  readonly pod?: PodSummary;
}
