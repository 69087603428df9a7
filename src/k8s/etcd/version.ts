/** The version of etcd and its tools. Their `release` is the one of Kubernetes that comes with them. */
import type { Process } from '../../host/index.ts';
import { componentsOf } from '../../lib/kubernetes/releases.ts';
import { releaseOf } from '../../host/processes/kubernetes-release.ts';

/** Returns a version such as `3.6.5`. */
export const etcdVersionOf = (process: Process): string =>
  componentsOf(releaseOf(process)).etcd.replace(/-.*/, '');

/** Returns the version of the cluster and of its storage: `3.6.0` for `3.6.5`. */
export const storageVersionOf = (version: string): string => version.replace(/\d+$/, '0');
