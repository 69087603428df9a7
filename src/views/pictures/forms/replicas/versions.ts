/** Chooses the short texts that tell a Deployment's ReplicaSets apart. */
import type { ReplicaSet } from '../../../../api/types.gen.ts';
import { annotatedNumber } from '../../../../k8s/controllers/deployment/rollout.ts';
import { shorten, shortImage } from '../../object-items.ts';
import { imagesOf } from './facts.ts';
import type { Tally, Workload } from './tally.ts';

export const revisionOf = (set: Workload): number =>
  annotatedNumber(set as ReplicaSet, 'revision') ?? 0;

export const imageOf = ({ holder }: Tally, container: number): string =>
  imagesOf(holder.object.spec.template?.spec)[container] ?? '';

export const tagOf = (image: string): string => shorten(image.replace(/^.*[/:]/, ''), 14);

/** Returns an image's name if that is short, or else its tag. */
export const briefImage = (image: string): string =>
  shortImage(image).length <= 14 ? shortImage(image) : tagOf(image);

export const areDistinct = (tallies: readonly Tally[], container: number): boolean =>
  new Set(tallies.map((each) => tagOf(imageOf(each, container)))).size === tallies.length;

/** Returns the index of the first container whose image differs between the ReplicaSets, or else 0. */
export function changedContainer(tallies: readonly Tally[]): number {
  const images = imagesOf(tallies.at(-1)?.holder.object.spec.template?.spec);
  return Math.max(
    0,
    images.findIndex((image, index) => tallies.some((each) => imageOf(each, index) !== image)),
  );
}
