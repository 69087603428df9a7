/** Builds the images of a description that a user has added. */
import { noTag } from '../../host/runtime/image.ts';
import type { DescribedImageFactory } from '../../host/runtime/machine-registry.ts';
import { digestOf, type ImagePrograms, imagesOf } from '../define-image.ts';
import { imageDefinitions } from '../index.ts';
import { tagDefinitionOf } from './definition.ts';
import type { ImageDescription } from './description.ts';

export const userImageFactory =
  (shared: ImagePrograms): DescribedImageFactory =>
  (published, { digest, tag = digest === undefined ? 'latest' : noTag }) => {
    const description = published as ImageDescription;
    const { image, tags, missingTags = [] } = description;
    if (missingTags.includes(tag) || (tags !== undefined && !Object.hasOwn(tags, tag)))
      return undefined;
    const definition = {
      ...tagDefinitionOf(description, tag, imageDefinitions),
      // A changed description is another image.
      digest: digest ?? digestOf(JSON.stringify([description, tag])),
    };
    return imagesOf({ repository: image, tags: { [tag]: definition } }, shared)[0];
  };
