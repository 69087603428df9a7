/** The simulated releases of Kubernetes, and the versions of the components that each comes with. */

export interface MinorRelease {
  /** Every patch release from 0 to this one is simulated. */
  readonly newestPatch: number;
  /** The image tags that its kubeadm chooses. */
  readonly etcd: string;
  readonly coredns: string;
  readonly pause: string;
}

/** Oldest first. `differences.ts` lists what each release changed. */
export const minorReleases = {
  '1.33': { newestPatch: 1, etcd: '3.5.21-0', coredns: 'v1.12.0', pause: '3.10' },
  '1.34': { newestPatch: 3, etcd: '3.6.5-0', coredns: 'v1.12.1', pause: '3.10.1' },
  '1.35': { newestPatch: 0, etcd: '3.6.6-0', coredns: 'v1.13.1', pause: '3.10.1' },
  '1.36': { newestPatch: 0, etcd: '3.6.8-0', coredns: 'v1.14.2', pause: '3.10.2' },
  '1.37': { newestPatch: 4, etcd: '3.7.0-0', coredns: 'v1.14.2', pause: '3.10.2' },
} as const satisfies Record<string, MinorRelease>;

export type Minor = keyof typeof minorReleases;

export const minors = Object.keys(minorReleases) as readonly Minor[];

/** Every simulated release, oldest first. A release is written as its `gitVersion`: `v1.34.3`. */
export const releases: readonly string[] = minors.flatMap((minor) =>
  Array.from({ length: minorReleases[minor].newestPatch + 1 }, (_, patch) => `v${minor}.${patch}`),
);

export const newestOf = (minor: Minor): string => `v${minor}.${minorReleases[minor].newestPatch}`;

/** The release of whatever names no version. Stored sessions depend on it, so it never changes. */
export const baseRelease = 'v1.33.1';

/** The release of new sessions, and of `@latest`. */
export const latestRelease = releases.at(-1) ?? baseRelease;

/** Returns 34 for `v1.34.3` or `1.34`. */
export const minorNumberOf = (version: string): number =>
  Number.parseInt(version.slice(version.indexOf('.') + 1), 10);

/** Returns a version's minor release, or the nearest one that is simulated. */
export const minorOf = (version: string): Minor =>
  minors.findLast((minor) => minorNumberOf(minor) <= minorNumberOf(version)) ??
  minorOf(baseRelease);

export const componentsOf = (release: string): MinorRelease => minorReleases[minorOf(release)];

/** Returns the release that `latest`, `1.34` or `v1.34.3` selects, if it is simulated. */
export function findRelease(version: string): string | undefined {
  const wanted = version.toLowerCase().replace(/^v?/, 'v');
  if (wanted === 'vlatest') return latestRelease;
  return releases.findLast((release) => release === wanted || `v${minorOf(release)}` === wanted);
}
