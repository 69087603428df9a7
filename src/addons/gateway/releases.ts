/** The releases of Gateway API and of NGINX Gateway Fabric, oldest first. */

export const apiVersions =
  'v1.1.0 v1.1.1 v1.2.0 v1.2.1 v1.3.0 v1.4.0 v1.4.1 v1.5.0 v1.5.1 v1.6.0 v1.6.1'.split(' ');

/** The releases after the one that `latest` names. They have its kinds and fields. */
export const laterApiVersions = ['v1.6.2', 'v1.6.3', 'v1.7.0'];

/** By minor release of NGINX Gateway Fabric 2: its last patch, and the Gateway API that it is built for. */
const fabricReleases: readonly (readonly [lastPatch: number, api: string])[] = [
  [2, 'v1.3.0'],
  [4, 'v1.3.0'],
  [2, 'v1.3.0'],
  [0, 'v1.4.1'],
  [2, 'v1.4.1'],
  [1, 'v1.5.1'],
  [7, 'v1.5.1'],
];

export const fabricVersions = fabricReleases.flatMap(([lastPatch], minor) =>
  Array.from({ length: lastPatch + 1 }, (_, patch) => `2.${minor}.${patch}`),
);

export const newestFabric = fabricVersions.at(-1) ?? '';

/** Returns 5 for `v1.5.1`. */
export const minorIn = (version: string): number => Number(version.split('.')[1]);

export const supportedApiOf = (fabric: string): string =>
  fabricReleases[minorIn(fabric)]?.[1] ?? '';
