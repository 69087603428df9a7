/** The differences between releases of Kubernetes, each with the release that introduced it. */
import { type Minor, minorNumberOf } from './releases.ts';

export const differences = {
  // The API's kinds and fields

  // The API server

  // The scheduler, the controllers, the kubelet and kube-proxy

  // kubectl
  /** `delete` prints `deleted from default namespace`. */
  deleteNamesNamespace: '1.34',

  // kubeadm, etcd and the packages
} as const satisfies Record<string, Minor>;

export type Difference = keyof typeof differences;

/** Whether a release has a difference. A component asks with its own release. */
export const releaseHas = (release: string, difference: Difference): boolean =>
  minorNumberOf(release) >= minorNumberOf(differences[difference]);

/** Returns Kubarium's note for something that a component, such as "this kubectl", is too old for. */
export const addedInNote = (
  what: string,
  added: Minor,
  component: string,
  release: string,
): string => `${what} needs Kubernetes ${added} or later, and ${component} is ${release}`;
