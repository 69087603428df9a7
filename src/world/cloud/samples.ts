/** The manifests that the sandbox suggests in the world `cloud`. */
import type { FileTable } from '../../host/index.ts';

const database = `apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  selector:
    matchLabels:
      app: db
  template:
    metadata:
      labels:
        app: db
    spec:
      containers:
      - name: postgres
        image: postgres:17
        env:
        - name: POSTGRES_PASSWORD
          value: example
        # A new disk has the folder lost+found, and PostgreSQL wants an empty one.
        - name: PGDATA
          value: /data/postgres
        volumeMounts:
        - name: data
          mountPath: /data
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
`;

const largePods = `# A node has 2 CPUs, so it has room for one of these Pods.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: large
spec:
  replicas: 5
  selector:
    matchLabels:
      app: large
  template:
    metadata:
      labels:
        app: large
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        resources:
          requests:
            cpu: 1200m
`;

export const cloudSamples: FileTable = {
  '/home/learner/database.yaml': database,
  '/home/learner/large-pods.yaml': largePods,
};
