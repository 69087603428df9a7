import type { PodSummary } from './pod-summary-data.ts';

export interface VolumeData {
  readonly chains: readonly VolumeChain[];
  /** The number of volumes that are left out. */
  readonly moreVolumes: number;
}

/** The way from Pods to the files of one volume. */
export interface VolumeChain {
  readonly type: 'claim' | 'emptyDir' | 'memory' | 'hostPath';
  readonly pods: readonly PodSummary[];
  readonly morePods: number;
  /** Where the Pods' containers mount it. */
  readonly mountPaths: readonly string[];
  readonly claim?: ClaimSummary | undefined;
  readonly volume?: VolumeSummary | undefined;
  /** The directory on a node; empty if there is none. */
  readonly path: string;
  /** The nodes that have the directory, or run one of the Pods. */
  readonly disks: readonly NodeDisk[];
}

export interface ClaimSummary {
  readonly name: string;
  /** Its STATUS in `kubectl get`; `Missing` if it does not exist. */
  readonly status: string;
  /** Its size, access modes and class. */
  readonly details: string;
  /** While it is Pending: the message of its latest Event. */
  readonly message: string;
}

export interface VolumeSummary {
  readonly name: string;
  readonly status: string;
  readonly capacity: string;
  readonly reclaimPolicy: string;
}

export interface NodeDisk {
  readonly node: string;
  readonly isOn: boolean;
  /** Whether one of the Pods is on this node. */
  readonly hasPod: boolean;
  /** Undefined if the directory does not exist. */
  readonly directory: DirectoryListing | undefined;
}

export interface DirectoryListing {
  /** The last written entries. A directory's name ends in a slash. */
  readonly files: readonly { readonly name: string; readonly lastLine: string }[];
  readonly moreFiles: number;
}
