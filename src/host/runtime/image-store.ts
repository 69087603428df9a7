import { type Image, imageIdOf, referenceOf } from './image.ts';
import { reportChange } from '../processes/command-tracer.ts';

/** The images of one containerd namespace. An image can have several names. */
export class ImageStore {
  readonly byName = new Map<string, Image>();

  /** Each image once for every repository and tag under which it was stored. */
  get images(): readonly Image[] {
    return [...new Set(this.byName.values())];
  }

  /** Adds an image as the CRI plugin does: under its tag, its digest and its id. */
  add(image: Image): void {
    if (this.byName.get(referenceOf(image))?.digest !== image.digest) reportChange();
    for (const name of [referenceOf(image), imageIdOf(image), image.digest])
      this.byName.set(name, image);
  }

  /** Returns all names of an image. */
  namesOf({ digest }: Image): readonly string[] {
    return [...this.byName].flatMap(([name, image]) => (image.digest === digest ? name : []));
  }

  /** Whether it has a built-in image, or one that was built on it. */
  hasLayersOf({ digest }: Image): boolean {
    return this.images.some((image) => (image.base ?? image).digest === digest);
  }

  /** Removes an image with all its names. */
  remove(image: Image): void {
    reportChange();
    for (const name of this.namesOf(image)) this.byName.delete(name);
  }
}
