/** The differences between releases of Kubernetes, each with the release that introduced it. */
import { type Minor, minorNumberOf } from './releases.ts';

export const differences = {
  // The API's kinds and fields

  // The API server

  // The scheduler, the controllers, the kubelet and kube-proxy
  /** FailedScheduling says `untolerated taint(s)`, without the key. */
  schedulerHidesTaints: '1.34',
  /** The DynamicResources plugin adds its result to FailedScheduling, before preemption. */
  claimsPostFilter: '1.34',
  /** That plugin no longer says `no new claims to deallocate`. */
  quietClaimsPostFilter: '1.37',
  /** The Created and Started Events name the container only in their field path. */
  eventsOmitContainerName: '1.35',
  /** The Pulled Event of a present image ends in `and can be accessed by the pod`. */
  imageAccessInEvent: '1.35',

  // kubectl
  /** `delete` prints `deleted from default namespace`. */
  deleteNamesNamespace: '1.34',

  // kubeadm, etcd and the packages

  // The simulated internet
  /** Tags such as `nginx:latest` name current versions. Stored sessions need the earlier ones. */
  movedImageTags: '1.34',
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
