/** The releases of ingress-nginx. */

/**
 * Each minor release: its patch versions, the nginx version in its images, and the tag of
 * kube-webhook-certgen in the manifest of its last patch.
 */
const releases: readonly (readonly [string, readonly number[], nginx: string, certgen: string])[] =
  [
    ['1.0', [0, 1, 2, 3, 4, 5], '1.19.9', 'v1.1.1'],
    ['1.1', [0, 1, 2, 3], '1.19.9', 'v1.1.1'],
    ['1.2', [0, 1], '1.19.10', 'v1.1.1'],
    ['1.3', [0, 1], '1.19.10', 'v1.3.0'],
    ['1.4', [0], '1.19.10', 'v20220916-gd32f8c343'],
    ['1.5', [1], '1.21.6', 'v20220916-gd32f8c343'],
    ['1.6', [4], '1.21.6', 'v20220916-gd32f8c343'],
    ['1.7', [0, 1], '1.21.6', 'v20230312-helm-chart-4.5.2-28-g66a760794'],
    ['1.8', [0, 1, 2, 4, 5], '1.21.6', 'v20231011-8b53cabe0'],
    ['1.9', [0, 1, 3, 4, 5, 6], '1.21.6', 'v20231226-1a7112e06'],
    ['1.10', [0, 1, 2, 3, 4, 5, 6], '1.25.5', 'v1.5.0'],
    ['1.11', [0, 1, 2, 3, 4, 5, 6, 7, 8], '1.25.5', 'v1.6.0'],
    ['1.12', [0, 1, 2, 3, 4, 5, 6, 7, 8], '1.25.5', 'v1.6.4'],
    ['1.13', [0, 1, 2, 3, 4, 5], '1.27.1', 'v1.6.5'],
    ['1.14', [0, 1], '1.27.1', 'v1.6.5'],
    ['1.14', [2, 3, 4, 5], '1.27.1', 'v1.6.9'],
    ['1.15', [0, 1], '1.27.1', 'v1.6.9'],
  ];

export interface IngressRelease {
  /** Such as `v1.14.1`. */
  readonly controller: string;
  readonly nginx: string;
  readonly certgen: string;
}

export const ingressReleases: readonly IngressRelease[] = releases.flatMap(
  ([minor, patches, nginx, certgen]) =>
    patches.map((patch) => ({ controller: `v${minor}.${patch}`, nginx, certgen })),
);

/** The tags of kube-webhook-certgen that the manifests of earlier patches use. */
export const otherCertgenTags =
  'v1.0 v20230407 v1.4.0 v1.4.1 v1.4.3 v1.4.4 v1.5.2 v1.5.3 v1.5.4 v1.6.1 v1.6.2 v1.6.3';

const rank = (version: string): number =>
  (version.match(/\d+/g) ?? []).reduce((sum, part) => sum * 100 + Number(part), 0);

export const isAtLeast = (version: string, other: string): boolean => rank(version) >= rank(other);

/** Whether a release has a change that was made to two minor releases, in these patches. */
export const hasBackport = (version: string, older: string, newer: string): boolean =>
  isAtLeast(version, newer) ||
  (isAtLeast(version, older) && !isAtLeast(version, newer.replace(/\d+$/, '0')));
