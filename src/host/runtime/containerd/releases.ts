/** The simulated releases of containerd. */

/** The packages' release, and the last 1.x release, which many guides assume. */
export const containerdRelease = '2.1.1';
export const earlierContainerd = '1.7.27';
/** A later release, which only containerd's own archive installs. */
export const laterContainerd = '2.2.0';

const usual = {
  pause: '3.10',
  revision: 'cb1076646aa3740577fafbf3d914198b7fe8e3f7',
  go: 'go1.24.3',
};
const builds: Readonly<Record<string, typeof usual>> = {
  [earlierContainerd]: {
    pause: '3.8',
    revision: '05044ec0a9a75232cad458027ca83437aae3f4da',
    go: 'go1.23.7',
  },
  [laterContainerd]: {
    ...usual,
    pause: '3.10.1',
    revision: '1c4457e00facac03ce1d75f7b6777a7a851e5c41',
  },
};
const buildOf = (release: string): typeof usual => builds[release] ?? usual;

export const defaultSandboxImage = (release: string): string =>
  `registry.k8s.io/pause:${buildOf(release).pause}`;

/** Returns the commit that a release was built from. */
export const revisionOf = (release: string): string => buildOf(release).revision;

export const goVersionOf = (release: string): string => buildOf(release).go;
