/** Reads a machine's images for the diagram of layers. It runs in the machine's thread. */
import type { Machine } from '../../host/index.ts';
import type { ImageBuildReport } from '../../host/runtime/build-report.ts';
import { layersOf } from '../../host/runtime/image-history.ts';
import { runtimeOf } from '../../host/runtime/index.ts';
import { findEngine } from '../../programs/docker/engine/engine.ts';

/** The ids of the images in a store, and the digests of their layers. */
export interface StoreContents {
  readonly ids: readonly string[];
  readonly layers: readonly string[];
}

export type EngineName = Pick<ImageBuildReport, 'client' | 'user'>;

/** Returns the contents of an engine's store, or else of the one that the kubelet uses. */
export function readImageStore(machine: Machine, engine: EngineName | undefined): StoreContents {
  const images =
    (engine === undefined
      ? runtimeOf(machine)?.images.images
      : findEngine(machine, engine.client, engine.user)?.images.all.map(({ image }) => image)) ??
    [];
  return {
    ids: images.map(({ digest }) => digest),
    layers: images.flatMap(layersOf).map(({ digest }) => digest),
  };
}
