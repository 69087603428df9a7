/** The simulated releases of Kubernetes, and the versions of the components that each comes with. */

export interface MinorRelease {
  /** Every patch release from 0 to this one is simulated. */
  readonly newestPatch: number;
  /** The image tags that its kubeadm chooses. */
  readonly etcd: string;
  readonly coredns: string;
  readonly pause: string;
  /** The version of Kustomize inside kubectl. */
  readonly kustomize: string;
  /** The version of the package kubernetes-cni. cri-tools has the version of the first patch. */
  readonly cniPlugins: string;
  /** The minor release that `stable.txt` names in its worlds. Stored sessions depend on it. */
  readonly stable: string;
}

/** Oldest first. `differences.ts` lists what each release changed. */
export const minorReleases = {
  '1.33': {
    newestPatch: 1,
    etcd: '3.5.21-0',
    coredns: 'v1.12.0',
    pause: '3.10',
    kustomize: 'v5.6.0',
    cniPlugins: '1.6.0',
    stable: '1.33',
  },
  '1.34': {
    newestPatch: 3,
    etcd: '3.6.5-0',
    coredns: 'v1.12.1',
    pause: '3.10.1',
    kustomize: 'v5.7.1',
    cniPlugins: '1.7.1',
    stable: '1.37',
  },
  '1.35': {
    newestPatch: 10,
    etcd: '3.6.6-0',
    coredns: 'v1.13.1',
    pause: '3.10.1',
    kustomize: 'v5.7.1',
    cniPlugins: '1.8.0',
    stable: '1.37',
  },
  '1.36': {
    newestPatch: 6,
    etcd: '3.6.8-0',
    coredns: 'v1.14.2',
    pause: '3.10.2',
    kustomize: 'v5.8.1',
    cniPlugins: '1.9.1',
    stable: '1.37',
  },
  '1.37': {
    newestPatch: 4,
    etcd: '3.7.0-0',
    coredns: 'v1.14.6',
    pause: '3.10.2',
    kustomize: 'v5.8.1',
    cniPlugins: '1.9.1',
    stable: '1.37',
  },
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

/** Returns a version if it is simulated, or else the newest patch of the nearest minor release. */
export const nearestRelease = (version: string): string =>
  findRelease(version) ?? newestOf(minorOf(version));

/** Returns the release that dl.k8s.io calls stable in a world at a release. */
export const stableReleaseIn = (worldRelease: string): string =>
  nearestRelease(componentsOf(worldRelease).stable);

/** Returns Kubarium's note, as a line, for a version that is not simulated. Empty for the others. */
export function missingReleaseNote(version: string): string {
  if (findRelease(version) !== undefined) return '';
  const minor = minorOf(version);
  const range =
    minorNumberOf(minor) === minorNumberOf(version)
      ? `v${minor}.0 to ${newestOf(minor)}`
      : `v${minorOf(baseRelease)} to v${minorOf(latestRelease)}`;
  return `kubarium: Kubernetes ${version.replace(/^v?/, 'v')} is not simulated; choose from ${range}\n`;
}
