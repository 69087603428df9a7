/**
 * Gives the node the images of the laptop's Docker. A name travels as published data, so it arrives
 * even while the node is off, as if both used one disk.
 *
 * Simplified (Docker): In the world `desktop`, Pods can use Docker's images, but `docker images` and
 * `docker ps` do not list the images and containers of the cluster.
 */
import type { Machine } from '../../host/index.ts';
import { type BuiltImage, builtImageOf } from '../../host/runtime/built-image.ts';
import { imageOfData } from '../../host/runtime/distribution/decode.ts';
import { renameImage } from '../../host/runtime/image.ts';
import type { ImageStore } from '../../host/runtime/image-store.ts';
import { type ContainerRuntime, parseReference } from '../../host/runtime/index.ts';
import { publishedOf } from '../../host/runtime/published.ts';
import { engineOf } from '../docker/engine/engine.ts';

const prefix = 'desktop-image/';

export function shareDockerImages(laptop: Machine): void {
  engineOf(laptop, 'docker').images.onNameChanged = (name, image) =>
    publishedOf(laptop)?.publish(prefix + name, image && builtImageOf(image));
}

export function receiveDockerImages({ machine, images, registry }: ContainerRuntime): void {
  publishedOf(machine)?.onChange((key, value) => {
    if (!key.startsWith(prefix)) return;
    const name = key.slice(prefix.length);
    const reference = parseReference(name);
    removeName(images, name);
    if (value === undefined || typeof reference === 'string') return;
    const image = imageOfData(value as BuiltImage, registry);
    const named = renameImage(image, reference.repository, reference.tag ?? image.tag);
    images.byName.set(name, named).set(named.digest, named);
  });
}

/** Removes a name, and with the last one the image. */
function removeName(images: ImageStore, name: string): void {
  const image = images.byName.get(name);
  images.byName.delete(name);
  if (image && images.namesOf(image).every((other) => other === image.digest)) images.remove(image);
}
