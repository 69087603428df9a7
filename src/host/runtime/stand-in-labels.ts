import type { Image } from './image.ts';

/** Returns the label that marks a stand-in and its containers. Other images have none. */
export const standInLabels = ({ standInFor }: Image): Readonly<Record<string, string>> =>
  standInFor === undefined ? {} : { 'kubarium.stand-in-for': standInFor };
