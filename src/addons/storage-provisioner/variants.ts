/** The differences between the storage provisioners of minikube and Docker Desktop. */
export interface ProvisionerVariant {
  readonly driver: string;
  readonly className: string;
  readonly repository: string;
  readonly tag: string;
  /** The label of its Pod, whose value is `storage-provisioner`. */
  readonly label: string;
  readonly node: string;
  /** The directory of the volumes, and where the node keeps it. */
  readonly root: string;
  readonly hostRoot: string;
  /** Returns a volume's directory below `root`. */
  readonly directoryOf: (namespace: string, claim: string, volume: string) => string;
}

export const minikubeStorage: ProvisionerVariant = {
  driver: 'k8s.io/minikube-hostpath',
  className: 'standard',
  repository: 'gcr.io/k8s-minikube/storage-provisioner',
  tag: 'v5',
  label: 'integration-test',
  node: 'minikube',
  root: '/tmp/hostpath-provisioner',
  hostRoot: '/var/hostpath-provisioner',
  directoryOf: (namespace, claim) => `${namespace}/${claim}`,
};

export const desktopStorage: ProvisionerVariant = {
  driver: 'docker.io/hostpath',
  className: 'hostpath',
  repository: 'docker.io/docker/desktop-storage-provisioner',
  tag: 'v2.0',
  label: 'component',
  node: 'docker-desktop',
  root: '/var/lib/k8s-pvs',
  hostRoot: '/var/lib/k8s-pvs',
  directoryOf: (_namespace, claim, volume) => `${claim}/${volume}`,
};
