/** The simulated release of Helm, as `helm version` and `.Capabilities.HelmVersion` show it. */
export const buildInfo = {
  Version: 'v4.2.0',
  GitCommit: '06468084e85c244c712834933d25ea232a4c2093',
  GitTreeState: 'clean',
  GoVersion: 'go1.26.3',
  KubeClientVersion: 'v1.36',
};

export const userAgent = 'Helm/4.2.0';
