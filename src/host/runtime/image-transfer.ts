/** Reports pushes and pulls to the page. The reports are not hashed. */
import type { Machine } from '../machine.ts';
import { historyOf } from './image-history.ts';
import type { Image } from './image.ts';

/**
 * A finished push, pull or import of an image. containerd reports only images that a user built or
 * pushed; `docker` and `podman` report all.
 */
export interface ImageTransferReport {
  readonly type: 'image-transfer';
  readonly direction: 'push' | 'pull' | 'import';
  /** The machine that sent or received the image. */
  readonly machine: string;
  /** The store on that machine: `docker`, `podman` or `containerd`. */
  readonly client: string;
  /** The full reference, such as `docker.io/jane/web:v1`. It starts with the registry. */
  readonly image: string;
  /** The image's id. */
  readonly id: string;
  /** The lowest layer first. */
  readonly layers: readonly TransferredLayer[];
}

export interface TransferredLayer {
  readonly digest: string;
  /** The instruction that made it. */
  readonly createdBy: string;
  /** The size of its archive. */
  readonly bytes: number;
  /** False if the other side had the layer already. */
  readonly isTransferred: boolean;
}

/** @param transferred the digests of the layers that the other side lacked. */
export function reportTransfer(
  machine: Machine,
  transfer: Pick<ImageTransferReport, 'direction' | 'client' | 'image'>,
  image: Image,
  transferred: ReadonlySet<string>,
): void {
  const layers = historyOf(image).flatMap(({ createdBy, layer }) => {
    if (layer === undefined) return [];
    const { digest, downloadBytes: bytes } = layer;
    return { digest, createdBy, bytes, isTransferred: transferred.has(digest) };
  });
  machine.site.report({
    type: 'image-transfer',
    ...transfer,
    machine: machine.name,
    id: image.digest,
    layers,
  } satisfies ImageTransferReport);
}
