/** Builds the image of a cluster component or add-on: one Go program and no shell. */
import type { Program } from '../host/index.ts';
import { defineImage, type ImageDefinition } from './define-image.ts';

export interface Component extends Pick<ImageDefinition, 'otherRelease'> {
  readonly repository: string;
  readonly tags: ImageDefinition['tags'];
  /** The executables, by path. */
  readonly programs: Readonly<Record<string, Program>>;
  readonly entrypoint?: readonly string[];
  readonly sizeMegabytes: number;
  /** The usage with its usual requests, about what `kubectl top` shows in a small cluster. */
  readonly cpuMillis: number;
  readonly memoryMegabytes: number;
}

export const componentImage = ({
  sizeMegabytes,
  memoryMegabytes,
  cpuMillis,
  ...rest
}: Component): ImageDefinition =>
  defineImage({
    ...rest,
    sizeBytes: sizeMegabytes * 1_000_000,
    layers: 2,
    startMs: 150,
    cpu: { startMs: 150, idleMillis: cpuMillis, requestMs: 0 },
    memoryBytes: memoryMegabytes * 1_000_000,
  });
