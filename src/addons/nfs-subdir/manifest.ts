/**
 * The manifests of nfs-subdir-external-provisioner, with the names and the placeholders of the folder
 * `deploy` in github.com/kubernetes-sigs/nfs-subdir-external-provisioner. Guides replace them with sed.
 */
export const provisionerRepository = 'registry.k8s.io/sig-storage/nfs-subdir-external-provisioner';

const rule = (group: string, resources: string, verbs: string): string =>
  `- apiGroups: ["${group}"]\n  resources: [${resources}]\n  verbs: [${verbs}]\n`;

/** Returns the ServiceAccount and its permissions. */
export function rbacManifest(name: string, namespace: string): string {
  const head = (kind: string, title: string): string =>
    `apiVersion: rbac.authorization.k8s.io/v1\nkind: ${kind}\nmetadata:\n  name: ${title}\n` +
    (kind.startsWith('Cluster') ? '' : `  namespace: ${namespace}\n`);
  const binding = (kind: string, title: string, role: string): string =>
    `${head(`${kind}Binding`, title)}roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ${kind}
  name: ${role}
subjects:
- kind: ServiceAccount
  name: ${name}
  namespace: ${namespace}
`;
  const locking = `leader-locking-${name}`;
  return [
    `apiVersion: v1\nkind: ServiceAccount\nmetadata:\n  name: ${name}\n  namespace: ${namespace}\n`,
    `${head('ClusterRole', `${name}-runner`)}rules:\n` +
      rule('', 'nodes', 'get, list, watch') +
      rule('', 'persistentvolumes', 'get, list, watch, create, delete') +
      rule('', 'persistentvolumeclaims', 'get, list, watch, update') +
      rule('storage.k8s.io', 'storageclasses', 'get, list, watch') +
      rule('', 'events', 'create, update, patch'),
    binding('ClusterRole', `run-${name}`, `${name}-runner`),
    `${head('Role', locking)}rules:\n${rule('', 'endpoints', 'get, list, watch, create, update, patch')}`,
    binding('Role', locking, locking),
  ].join('---\n');
}

/** The fields of the Deployment, as YAML. */
export type DeploymentFields = Readonly<
  Record<
    | 'name'
    | 'app'
    | 'namespace'
    | 'replicas'
    | 'image'
    | 'provisioner'
    | 'server'
    | 'path'
    | 'volume',
    string
  >
>;

export const deploymentManifest = (fields: DeploymentFields): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${fields.name}
  namespace: ${fields.namespace}
  labels:
    app: ${fields.app}
spec:
  replicas: ${fields.replicas}
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: ${fields.app}
  template:
    metadata:
      labels:
        app: ${fields.app}
    spec:
      serviceAccountName: ${fields.name}
      containers:
      - name: ${fields.app}
        image: ${fields.image}
        env:
        - name: PROVISIONER_NAME
          value: ${fields.provisioner}
        - name: NFS_SERVER
          value: ${fields.server}
        - name: NFS_PATH
          value: ${fields.path}
        volumeMounts:
        - name: ${fields.volume}
          mountPath: /persistentvolumes
      volumes:
      - name: ${fields.volume}
        nfs:
          server: ${fields.server}
          path: ${fields.path}
`;

const name = 'nfs-client-provisioner';
const provisioner = 'k8s-sigs.io/nfs-subdir-external-provisioner';

const manifests: ReadonlyMap<string, () => string> = new Map(
  Object.entries({
    rbac: () => rbacManifest(name, 'default'),
    deployment: () =>
      `# Put your server's address and directory into both env and volumes.\n${deploymentManifest({
        name,
        app: name,
        namespace: 'default',
        replicas: '1',
        image: `${provisionerRepository}:v4.0.2`,
        provisioner,
        server: '10.3.243.101',
        path: '/ifs/kubernetes',
        volume: 'nfs-client-root',
      })}`,
    class: () => `apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: nfs-client
provisioner: ${provisioner}
parameters:
  archiveOnDelete: "false"
`,
    'test-claim': () => `apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: test-claim
spec:
  storageClassName: nfs-client
  accessModes: [ReadWriteMany]
  resources:
    requests:
      storage: 1Mi
`,
    'test-pod': () => `apiVersion: v1
kind: Pod
metadata:
  name: test-pod
spec:
  restartPolicy: Never
  containers:
  - name: test-pod
    image: busybox:stable
    command: [touch, /mnt/SUCCESS]
    volumeMounts:
    - name: nfs-pvc
      mountPath: /mnt
  volumes:
  - name: nfs-pvc
    persistentVolumeClaim:
      claimName: test-claim
`,
  }),
);

const manifestUrl =
  /^https:\/\/raw\.githubusercontent\.com\/kubernetes-sigs\/nfs-subdir-external-provisioner\/(?:refs\/\w+\/)?[^/]+\/deploy\/([\w-]+)\.yaml$/;

export const nfsSubdirManifestAt = (url: string): string | undefined =>
  manifests.get(manifestUrl.exec(url)?.[1] ?? '')?.();
