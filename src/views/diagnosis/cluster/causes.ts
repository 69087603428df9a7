/** A request that RBAC refuses. `namespace` is empty for one to the whole cluster. */
export interface RefusedRequest {
  /** `User`, or `ServiceAccount` with `NAMESPACE:NAME` as the subject. */
  readonly subjectKind: string;
  readonly subject: string;
  readonly verb: string;
  readonly resource: string;
  readonly namespace: string;
}

/** A refused request, with the role or binding that nearly allows it. */
interface NearMiss extends RefusedRequest {
  readonly kind: string;
  readonly name: string;
  readonly wanted: string;
  readonly found: string;
}

/** A component of the control plane, such as `kube-scheduler`. */
interface Component {
  readonly component: string;
  readonly machine: string;
}

/** The causes of problems with nodes, the control plane, access and deletion. */
export interface ClusterCauses {
  machinePoweredOff: object;
  machineCableCut: object;
  minikubeStopped: object;
  nodeWasReset: object;
  unitStopped: { readonly unit: string; readonly isEnabled: boolean };
  unitFails: { readonly unit: string; readonly line: string };
  kubeletRefusesSwap: { readonly isInFstab: boolean };
  kubeletFlagsIgnored: { readonly file: string; readonly line: string };
  kubeletMissesPod: { readonly machine: string };
  noNetworkPlugin: object;
  componentHeld: { readonly component: string };

  /** `elsewhere` is the path of a file with the manifest's name, or empty. */
  componentManifestMissing: Component & { readonly directory: string; readonly elsewhere: string };
  componentManifestInvalid: Component & { readonly file: string; readonly error: string };
  componentManifestDuplicated: Component & { readonly used: string; readonly ignored: string };
  componentCrashes: Component & { readonly file: string; readonly line: string };
  etcdDataNotMounted: Component & { readonly directory: string };
  etcdStartedEmpty: Component & { readonly directory: string; readonly found: string };

  finalizerRemains: { readonly finalizer: string };
  deletedWhileInUse: { readonly kind: string; readonly name: string };

  adminBindingMissing: { readonly user: string };
  accessNotGranted: RefusedRequest;
  accessRuleMismatch: NearMiss & { readonly field: string };
  accessBoundElsewhere: RefusedRequest & { readonly name: string; readonly found: string };
  accessSubjectMismatch: NearMiss;
  /** `otherKind` is set if a role of the other kind has that name. */
  boundRoleMissing: {
    readonly binding: string;
    readonly kind: string;
    readonly name: string;
    readonly otherKind: string;
  };
  boundAccountMissing: { readonly name: string; readonly namespace: string };

  contextNamespaceMissing: { readonly context: string; readonly namespace: string };
  contextServerWrong: { readonly context: string; readonly wanted: string; readonly found: string };
  contextAuthorityWrong: { readonly context: string };
  clientCertificateUntrusted: { readonly user: string };
  clientCertificateExpired: { readonly user: string };
}
