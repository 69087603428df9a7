/** A machine's programs and a world's registry. Both use the extras only for what the base lacks. */
import { extras } from '#extras';
import type { Program, ProgramTable } from '../../host/index.ts';
import { type Image, ImageRegistry } from '../../host/runtime/index.ts';
import type { ImageDefinition } from '../../images/define-image.ts';
import * as base from './base.ts';

/** @param own programs that belong to one world. */
export function programTable(
  place: 'onLaptop' | 'onNodes',
  own: readonly Program[] = [],
): ProgramTable {
  const first = base.withPrograms(place === 'onLaptop' ? base.onLaptop : base.onNodes, own);
  const get = (key: string): Program | undefined => first.get(key) ?? extras()[place].get(key);
  return {
    get,
    has: (key) => get(key) !== undefined,
    [Symbol.iterator]: () => base.withPrograms(extras()[place], own)[Symbol.iterator](),
  };
}

/** @param components returns the images of Kubernetes itself, in all releases. */
export function worldRegistry(release: string, components: () => ImageDefinition[]): ImageRegistry {
  const listImages = (): Image[] => [
    ...extras().imagesAt(release),
    ...extras().addonImages,
    ...extras().withOtherReleases(components()),
  ];
  return new ImageRegistry(listImages, {
    makeStandIn: (reference) => extras().makeStandIn(reference),
    listCommonImages: () => base.images(release),
  });
}
