/** The facts about a cluster that templates read in `.Capabilities`. */
import { buildInfo } from '../build-info.ts';
import { ChartError } from '../chart/chart.ts';

export interface Capabilities {
  /** The API server's `gitVersion`. */
  readonly kubeVersion: string;
  /** Each group's versions, such as `apps/v1`. From a cluster also its kinds: `apps/v1/Deployment`. */
  readonly apiVersions: readonly string[];
}

/** The versions that Helm 4.2 was compiled with, in its order. */
const knownVersions = `admissionregistration.k8s.io v1 v1alpha1 v1beta1,internal.apiserver.k8s.io v1alpha1
  ,apps v1 v1beta1 v1beta2,authentication.k8s.io v1 v1alpha1 v1beta1,authorization.k8s.io v1 v1beta1
  ,autoscaling v1 v2,batch v1 v1beta1,certificates.k8s.io v1 v1beta1 v1alpha1
  ,coordination.k8s.io v1alpha2 v1beta1 v1,discovery.k8s.io v1 v1beta1,events.k8s.io v1 v1beta1
  ,extensions v1beta1,flowcontrol.apiserver.k8s.io v1 v1beta1 v1beta2 v1beta3
  ,networking.k8s.io v1 v1beta1,node.k8s.io v1 v1alpha1 v1beta1,policy v1 v1beta1
  ,rbac.authorization.k8s.io v1 v1beta1 v1alpha1,resource.k8s.io v1 v1beta2 v1beta1 v1alpha3
  ,scheduling.k8s.io v1alpha2 v1beta1 v1,storage.k8s.io v1beta1 v1 v1alpha1
  ,storagemigration.k8s.io v1beta1,apiextensions.k8s.io v1beta1 v1`;

/** Returns what Helm assumes when it does not ask a cluster. */
export const defaultCapabilities = (): Capabilities => ({
  kubeVersion: `${buildInfo.KubeClientVersion}.0`,
  apiVersions: [
    'v1',
    ...knownVersions.split(',').flatMap((entry) => {
      const [group, ...versions] = entry.trim().split(' ');
      return versions.map((version) => `${group}/${version}`);
    }),
  ],
});

/** Returns a version without a suffix such as `-gke.1`. Undefined if it is invalid. */
export function normalizeKubeVersion(text: string): string | undefined {
  const numbers = /^\s*v?(\d+(?:\.\d+)+)/.exec(text)?.[1];
  return numbers && `v${numbers}`;
}

/** Returns the argument of `--kube-version` with a leading `v`. Throws a ChartError. */
export function parseKubeVersion(text: string): string {
  if (normalizeKubeVersion(text) !== undefined) return text.replace(/^v?/, 'v');
  const problem = /^v?\d/.test(text)
    ? `illegal version string "${text}"`
    : `could not parse "${text}" as version`;
  throw new ChartError(`invalid kube version '${text}': ${problem}`);
}
