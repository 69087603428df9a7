/** The manifests of the starting points, as the learner finds them in the home folder. */
import type { StartingPoint } from '../../lib/starting-points.ts';

interface Server {
  readonly name: string;
  readonly image: string;
  readonly port: number;
  /** Absent if an autoscaler sets it. */
  readonly replicas?: number;
  readonly env?: Readonly<Record<string, string>>;
  readonly nodePort?: number;
}

const envLines = (env: Readonly<Record<string, string>>): string =>
  Object.entries(env)
    .map(([name, value]) => `\n        - name: ${name}\n          value: "${value}"`)
    .join('');

/** Returns a Deployment and its Service. */
const server = ({ name, image, port, replicas, env, nodePort }: Server): string => `\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:${replicas === undefined ? '' : `\n  replicas: ${replicas}`}
  selector:
    matchLabels:
      app: ${name}
  template:
    metadata:
      labels:
        app: ${name}
    spec:
      containers:
      - name: ${name}
        image: ${image}${env === undefined ? '' : `\n        env:${envLines(env)}`}
        resources:
          requests:
            cpu: 100m
        # A new Pod gets requests only when it accepts connections.
        readinessProbe:
          tcpSocket:
            port: ${port}
          initialDelaySeconds: 4
          periodSeconds: 2
        # A deleted Pod keeps answering until the Service has stopped using it.
        lifecycle:
          preStop:
            sleep:
              seconds: 2
---
apiVersion: v1
kind: Service
metadata:
  name: ${name}
spec:${nodePort === undefined ? '' : '\n  type: NodePort'}
  selector:
    app: ${name}
  ports:
  - port: 80
    targetPort: ${port}${nodePort === undefined ? '' : `\n    nodePort: ${nodePort}`}
`;

const ingressPath = (path: string, service: string): string => `
      - path: ${path}
        pathType: Prefix
        backend:
          service:
            name: ${service}
            port:
              number: 80`;

const ingress = `\
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: shop
spec:
  ingressClassName: nginx
  rules:
  - http:
      paths:${ingressPath('/', 'catalog')}${ingressPath('/cart', 'cart')}
`;

const database = `\
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  serviceName: db
  selector:
    matchLabels:
      app: db
  template:
    metadata:
      labels:
        app: db
    spec:
      containers:
      - name: redis
        image: redis:7
        args: ["--appendonly", "yes"]
        volumeMounts:
        - name: data
          mountPath: /data
  # The claim and its volume stay when the Pod is deleted.
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      storageClassName: local-path
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
---
apiVersion: v1
kind: Service
metadata:
  name: db
spec:
  clusterIP: None
  selector:
    app: db
  ports:
  - port: 6379
`;

const autoscaler = `\
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: shop
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: shop
  minReplicas: 1
  maxReplicas: 5
  metrics:
  - type: Resource
    resource:
      name: cpu
      target:
        type: Utilization
        averageUtilization: 60
`;

const shop = { image: 'kubarium/shop:1.2', port: 8080 };

export const manifests: Readonly<Record<StartingPoint, string>> = {
  web: server({ name: 'web', image: 'nginx:1.27', port: 80, replicas: 3 }),
  shop: [
    server({ ...shop, name: 'catalog', replicas: 2, env: { NAME: 'catalog' } }),
    server({ ...shop, name: 'cart', replicas: 1, env: { NAME: 'cart' } }),
    ingress,
  ].join('---\n'),
  database,
  autoscaler: [
    server({ ...shop, name: 'shop', env: { WORK_MS: '10' }, nodePort: 30080 }),
    autoscaler,
  ].join('---\n'),
};
