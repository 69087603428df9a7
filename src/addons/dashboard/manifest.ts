/**
 * The manifests of the Dashboard (v2.7.0's recommended.yaml, and minikube's add-on) and of Headlamp,
 * with the real objects' names, ports and permissions.
 */
import type { JsonObject } from '../../lib/json.ts';
import { yamlText } from '../../lib/yaml/print.ts';

const name = 'kubernetes-dashboard';
const scraper = 'dashboard-metrics-scraper';
const rbac = 'rbac.authorization.k8s.io';

const documents = (objects: readonly JsonObject[]): string =>
  objects.map((object) => yamlText(object)).join('---\n');

/** Returns an object's type and metadata. */
function head(kind: string, own: string, app = name, namespace = name): JsonObject {
  const apiVersion = kind === 'Deployment' ? 'apps/v1' : /Role/.test(kind) ? `${rbac}/v1` : 'v1';
  const place = kind.startsWith('Cluster') ? {} : { namespace };
  return { apiVersion, kind, metadata: { name: own, ...place, labels: { 'k8s-app': app } } };
}

const service = (app: string, [port = 0, targetPort = 0]: number[], namespace = name) => ({
  ...head('Service', app, app, namespace),
  spec: { ports: [{ port, targetPort }], selector: { 'k8s-app': app } },
});

const deployment = (app: string, pod: JsonObject, namespace = name): JsonObject => ({
  ...head('Deployment', app, app, namespace),
  spec: {
    replicas: 1,
    selector: { matchLabels: { 'k8s-app': app } },
    template: {
      metadata: { labels: { 'k8s-app': app } },
      spec: { ...pod, nodeSelector: { 'kubernetes.io/os': 'linux' } },
    },
  },
});

const probe = (port: number, scheme = 'HTTP'): JsonObject => ({
  httpGet: { scheme, path: '/', port },
  initialDelaySeconds: 30,
  timeoutSeconds: 30,
});

const binding = (kind: string, role: string): JsonObject => ({
  ...head(`${kind}Binding`, name),
  roleRef: { apiGroup: rbac, kind, name: role },
  subjects: [{ kind: 'ServiceAccount', name, namespace: name }],
});

const rule = (resource: string, verbs: string, resourceNames: readonly string[]): JsonObject => ({
  apiGroups: [''],
  resources: [resource],
  resourceNames,
  verbs: verbs.split(' '),
});

/** Returns the Pod of the Dashboard or its scraper. Only the Dashboard's port 8443 has TLS. */
function podOf(app: string, port: number, container: JsonObject): JsonObject {
  const certs = port === 8443 ? [`${name}-certs`] : [];
  return {
    securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
    containers: [
      {
        name: app,
        ...container,
        ports: [{ containerPort: port, protocol: 'TCP' }],
        volumeMounts: [
          ...certs.map((volume) => ({ name: volume, mountPath: '/certs' })),
          { name: 'tmp-volume', mountPath: '/tmp' },
        ],
        livenessProbe: probe(port, port === 8443 ? 'HTTPS' : 'HTTP'),
        securityContext: {
          allowPrivilegeEscalation: false,
          readOnlyRootFilesystem: true,
          runAsUser: 1001,
          runAsGroup: 2001,
        },
      },
    ],
    volumes: [
      ...certs.map((volume) => ({ name: volume, secret: { secretName: volume } })),
      { name: 'tmp-volume', emptyDir: {} },
    ],
    serviceAccountName: name,
    tolerations: [{ key: 'node-role.kubernetes.io/master', effect: 'NoSchedule' }],
  };
}

/** minikube's Dashboard has neither TLS nor a login, and its own account is a cluster-admin. */
export function dashboardManifest(variant: 'recommended' | 'minikube'): string {
  const isMinikube = variant === 'minikube';
  const images = `${isMinikube ? 'docker.io/' : ''}kubernetesui`;
  const port = isMinikube ? 9090 : 8443;
  const secrets = ['certs', 'csrf', 'key-holder'].map((suffix) => `${name}-${suffix}`);
  const metricsRule = {
    apiGroups: ['metrics.k8s.io'],
    resources: ['pods', 'nodes'],
    verbs: ['get', 'list', 'watch'],
  };
  const container = {
    image: `${images}/dashboard:v2.7.0`,
    ...(!isMinikube && { imagePullPolicy: 'Always' }),
    args: isMinikube
      ? [`--namespace=${name}`, '--enable-skip-login']
      : ['--auto-generate-certificates', `--namespace=${name}`],
  };
  return documents([
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name } },
    head('ServiceAccount', name),
    service(name, [isMinikube ? 80 : 443, port]),
    ...secrets.map((secret) => ({ ...head('Secret', secret), type: 'Opaque' })),
    head('ConfigMap', `${name}-settings`),
    {
      ...head('Role', name),
      rules: [
        rule('secrets', 'get update delete', secrets),
        rule('configmaps', 'get update', [`${name}-settings`]),
        rule('services', 'proxy', [scraper]),
        rule('services/proxy', 'get', [scraper, `http:${scraper}`]),
      ],
    },
    { ...head('ClusterRole', name), rules: [metricsRule] },
    binding('Role', name),
    binding('ClusterRole', isMinikube ? 'cluster-admin' : name),
    deployment(name, podOf(name, port, container)),
    service(scraper, [8000, 8000]),
    deployment(scraper, podOf(scraper, 8000, { image: `${images}/metrics-scraper:v1.0.8` })),
  ]);
}

/** Newest first. */
export const headlampVersions = ['0.45.0', '0.44.0', '0.43.0', '0.42.0', '0.41.0', '0.40.0'];

export function headlampManifest(): string {
  const container = {
    name: 'headlamp',
    image: 'ghcr.io/headlamp-k8s/headlamp:latest',
    args: ['-in-cluster', '-plugins-dir=/headlamp/plugins'],
    ports: [{ containerPort: 4466, name: 'http' }],
    readinessProbe: probe(4466),
    livenessProbe: probe(4466),
  };
  const annotations = { 'kubernetes.io/service-account.name': 'headlamp-admin' };
  return documents([
    service('headlamp', [80, 4466], 'kube-system'),
    deployment('headlamp', { containers: [container] }, 'kube-system'),
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'headlamp-admin', namespace: 'kube-system', annotations },
      type: 'kubernetes.io/service-account-token',
    },
  ]);
}
