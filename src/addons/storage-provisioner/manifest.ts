/** The manifests of a storage provisioner and its class, written after minikube's deploy/addons. */
import type { ProvisionerVariant } from './variants.ts';

export const storageProvisionerManifest = (variant: ProvisionerVariant): string => `apiVersion: v1
kind: ServiceAccount
metadata:
  name: storage-provisioner
  namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: storage-provisioner
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: system:persistent-volume-provisioner
subjects:
- kind: ServiceAccount
  name: storage-provisioner
  namespace: kube-system
---
apiVersion: v1
kind: Pod
metadata:
  name: storage-provisioner
  namespace: kube-system
  labels:
    ${variant.label}: storage-provisioner
spec:
  serviceAccountName: storage-provisioner
  hostNetwork: true
  containers:
  - name: storage-provisioner
    image: ${variant.repository}:${variant.tag}
    command: [/storage-provisioner]
    volumeMounts:
    - name: volumes
      mountPath: ${variant.root}
  volumes:
  - name: volumes
    hostPath:
      path: ${variant.hostRoot}
      type: DirectoryOrCreate
`;

export const defaultClassManifest = (
  variant: ProvisionerVariant,
): string => `apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: ${variant.className}
  annotations:
    storageclass.kubernetes.io/is-default-class: "true"
provisioner: ${variant.driver}
`;
