/** Gives both views the colours of the versions in the visitors' chart. */
import type { VersionColours } from '../../../scene/traffic/version-colours.ts';
import { world } from '../../state/world.svelte.ts';
import { guide } from '../guide.ts';
import { versionColour, versionsOf } from '../traffic/chart-layout.ts';

/** The images as one string, so that a request without a new version causes no new layout. */
const images = $derived(versionsOf(world.furthestTraffic.buckets).join(' '));

/** Returns the chart's images in order. It is reactive. */
export const chartVersions = (): string[] => images.split(' ').filter(Boolean);

/** Returns the colours. It is reactive. */
export function versionColours(): VersionColours {
  const versions = chartVersions();
  return {
    byImage: versions.map((image) => [image, versionColour(versions, image)]),
    targets: guide.current.hidesUpstreams ? guide.current.visitors : undefined,
  };
}
