/**
 * Prefers nodes that have the Pod's images. Larger images count more, and so do widely spread ones,
 * so that one node does not get all Pods. Upstream: plugins/imagelocality.
 */
import { maxScore, type SchedulerPlugin } from '../plugin.ts';

const mebibyte = 1024 * 1024;
const least = 23 * mebibyte;
const mostPerContainer = 1_000 * mebibyte;

/** Without a tag, `:latest`. */
const normalName = (name: string): string =>
  name.lastIndexOf(':') <= name.lastIndexOf('/') ? `${name}:latest` : name;

export const imageLocality: SchedulerPlugin = {
  name: 'ImageLocality',
  weight: 1,
  score: ({ pod: { spec } }, { nodes, imageSpread, memos }) => {
    const names = spec.containers.map(({ image = '' }) => normalName(image));
    const spread = names.map((name) => imageSpread.get(name) ?? 0);
    if (spread.every((count) => count === 0)) return undefined;
    const most = mostPerContainer * names.length;
    return {
      of: memos.memoize(`image ${names} ${spread} ${nodes.length}`, (info) => {
        const sum = names.reduce(
          (total, name, index) =>
            total +
            Math.floor((info.images.get(name) ?? 0) * ((spread[index] ?? 0) / nodes.length)),
          0,
        );
        const bounded = Math.min(most, Math.max(least, sum));
        return Math.floor((maxScore * (bounded - least)) / (most - least));
      }),
    };
  },
};
