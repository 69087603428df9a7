/** The simulated releases of containerd. */

/** The newest release, and the last 1.x release, which many guides assume. */
export const containerdRelease = '2.1.1';
export const earlierContainerd = '1.7.27';

export const defaultSandboxImage = (release: string): string =>
  `registry.k8s.io/pause:${release === earlierContainerd ? '3.8' : '3.10'}`;

/** Returns the commit that a release was built from. */
export const revisionOf = (release: string): string =>
  release === earlierContainerd
    ? '05044ec0a9a75232cad458027ca83437aae3f4da'
    : 'cb1076646aa3740577fafbf3d914198b7fe8e3f7';

export const goVersionOf = (release: string): string =>
  release === earlierContainerd ? 'go1.23.7' : 'go1.24.3';
