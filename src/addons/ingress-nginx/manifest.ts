/**
 * The manifest of the NGINX Ingress controller, written after github.com/kubernetes/ingress-nginx
 * deploy/static/provider/*.
 */
import { assert } from '../../kernel/assert.ts';
import type { Choices } from '../../kernel/choices.ts';
import { admissionManifest } from './admission-manifest.ts';
import { type IngressRelease, ingressReleases } from './releases.ts';
import { currentRevision, hasCorrection, revisions } from '../../lib/corrections.ts';

const name = 'ingress-nginx';
const controllerName = `${name}-controller`;

const latest = 'v1.14.1';

const urlPattern =
  /^https:\/\/raw\.githubusercontent\.com\/kubernetes\/ingress-nginx\/(main|controller-(v[\d.]+))\/deploy\/static\/provider\/(baremetal|cloud|kind)\/deploy\.yaml$/;

/** Returns the manifest at a URL, or undefined if there is none. */
export function ingressNginxManifest(
  url: string,
  choices?: Choices,
  revision = currentRevision,
): string | undefined {
  const [, branch = '', version = latest, provider = ''] = urlPattern.exec(url) ?? [];
  const release = ingressReleases.find(({ controller }) => controller === version);
  if (branch === '' || release === undefined) return undefined;
  if (!hasCorrection({ revision }, 'ingressWebhook')) return manifest(release, provider, false);
  if (revision > revisions['1.1.0']) return manifest(release, provider, true);
  // Releases up to 1.0.0 saved such a session with their own revision, so only its Services show its age.
  const wasCreated = (service: string) =>
    choices?.isRecorded(`address Service ${name}/${service}`) === true;
  const hasWebhook = !wasCreated(controllerName) || wasCreated(`${controllerName}-admission`);
  return manifest(release, provider, hasWebhook);
}

/** Returns the manifest of minikube's add-on ingress. Among several nodes, it runs on the first. */
export const minikubeIngressManifest = (hasWorkers: boolean): string =>
  manifest(
    ingressReleases.find(({ controller }) => controller === 'v1.12.2') as IngressRelease,
    'minikube',
    true,
  ).replaceAll(
    /^( +)kubernetes\.io\/os: linux\n/gm,
    hasWorkers ? '$&$1minikube.k8s.io/primary: "true"\n' : '$&',
  );

/** Returns the manifest of a known release for a cloud, without the admission webhook. */
export function controllerManifest(version: string): string {
  const release = ingressReleases.find(({ controller }) => controller === version);
  assert(release !== undefined, 'the release exists');
  return manifest(release, 'cloud', false);
}

/**
 * Returns the manifest for a provider: `cloud` uses a LoadBalancer, `kind` and `minikube` the node's
 * own ports.
 */
function manifest(release: IngressRelease, provider: string, hasWebhook: boolean): string {
  const version = release.controller;
  const forWebhook = (text: string) => (hasWebhook ? text : '');
  const labels = (indent: string, isController = true): string =>
    `${indent}${isController ? `app.kubernetes.io/component: controller\n${indent}` : ''}` +
    `app.kubernetes.io/instance: ${name}\n${indent}app.kubernetes.io/name: ${name}\n`;
  const metadata = (kind: string, title: string, isGlobal = false): string =>
    `kind: ${kind}\nmetadata:\n  labels:\n${labels('    ')}    app.kubernetes.io/part-of: ${name}\n` +
    `    app.kubernetes.io/version: ${version.slice(1)}\n  name: ${title}\n${isGlobal ? '' : `  namespace: ${name}\n`}`;
  const isKind = provider === 'kind';
  const isLocal = isKind || provider === 'minikube';
  const more =
    {
      baremetal: [],
      cloud: [`--publish-service=$(POD_NAMESPACE)/${controllerName}`],
      kind: ['--watch-ingress-without-class=true', '--publish-status-address=localhost'],
      minikube: ['--watch-ingress-without-class=true'],
    }[provider] ?? [];
  const hostPort = (port: number) => (isLocal ? `\n          hostPort: ${port}` : '');
  const defaultClass =
    provider === 'minikube'
      ? '  annotations:\n    ingressclass.kubernetes.io/is-default-class: "true"\n'
      : '';
  const probe = `
          httpGet:
            path: /healthz
            port: 10254
            scheme: HTTP
          initialDelaySeconds: 10
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 1`;
  const admission = hasWebhook
    ? admissionManifest(release, labels('    '), metadata)
    : { access: [], service: [], jobs: [], configuration: [] };
  return [
    `apiVersion: v1\nkind: Namespace\nmetadata:\n  labels:\n${labels('    ', false)}  name: ${name}\n`,
    `apiVersion: v1\nautomountServiceAccountToken: true\n${metadata('ServiceAccount', name)}`,
    `apiVersion: rbac.authorization.k8s.io/v1\n${metadata('ClusterRole', name, true)}rules:
- apiGroups: [""]
  resources: [configmaps, endpoints, nodes, pods, secrets, namespaces, services]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch]
- apiGroups: [networking.k8s.io]
  resources: [ingresses, ingressclasses]
  verbs: [get, list, watch]
- apiGroups: [networking.k8s.io]
  resources: [ingresses/status]
  verbs: [update]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [get, list, watch]
`,
    `apiVersion: rbac.authorization.k8s.io/v1\n${metadata('ClusterRoleBinding', name, true)}roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: ${name}
subjects:
- kind: ServiceAccount
  name: ${name}
  namespace: ${name}
`,
    ...admission.access,
    `apiVersion: v1\ndata: null\n${metadata('ConfigMap', controllerName)}`,
    `apiVersion: v1\n${metadata('Service', controllerName)}spec:
${provider === 'cloud' ? '  externalTrafficPolicy: Local\n' : ''}  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - appProtocol: http
    name: http
    port: 80
    protocol: TCP
    targetPort: http
  - appProtocol: https
    name: https
    port: 443
    protocol: TCP
    targetPort: https
  selector:
${labels('    ')}  type: ${isKind || provider === 'cloud' ? 'LoadBalancer' : 'NodePort'}
`,
    ...admission.service,
    `apiVersion: apps/v1\n${metadata('Deployment', controllerName)}spec:
  minReadySeconds: 0
  revisionHistoryLimit: 10
  selector:
    matchLabels:
${labels('      ')}  strategy:
    rollingUpdate:
      maxUnavailable: 1
    type: RollingUpdate
  template:
    metadata:
      labels:
${labels('        ')}    spec:
      containers:
      - args:
        - /nginx-ingress-controller
        - --election-id=${name}-leader
        - --controller-class=k8s.io/${name}
        - --ingress-class=nginx
        - --configmap=$(POD_NAMESPACE)/${controllerName}
${forWebhook(`        - --validating-webhook=:8443
        - --validating-webhook-certificate=/usr/local/certificates/cert
        - --validating-webhook-key=/usr/local/certificates/key
`)}${more.map((flag) => `        - ${flag}\n`).join('')}        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        image: registry.k8s.io/${name}/controller:${version}
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 5${probe}
        name: controller
        ports:
        - containerPort: 80${hostPort(80)}
          name: http
          protocol: TCP
        - containerPort: 443${hostPort(443)}
          name: https
          protocol: TCP
${forWebhook(`        - containerPort: 8443
          name: webhook
          protocol: TCP
`)}        readinessProbe:
          failureThreshold: 3${probe}
        resources:
          requests:
            cpu: 100m
            memory: 90Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            add: [NET_BIND_SERVICE]
            drop: [ALL]
          readOnlyRootFilesystem: false
          runAsGroup: 82
          runAsNonRoot: true
          runAsUser: 101
          seccompProfile:
            type: RuntimeDefault
${forWebhook(`        volumeMounts:
        - mountPath: /usr/local/certificates/
          name: webhook-cert
          readOnly: true
      volumes:
      - name: webhook-cert
        secret:
          secretName: ${name}-admission
`)}      dnsPolicy: ClusterFirst
      nodeSelector:
        kubernetes.io/os: linux
      serviceAccountName: ${name}
      terminationGracePeriodSeconds: ${isLocal ? 0 : 300}
${
  isKind
    ? `      tolerations:
      - effect: NoSchedule
        key: node-role.kubernetes.io/control-plane
        operator: Equal
`
    : ''
}`,
    ...admission.jobs,
    `apiVersion: networking.k8s.io/v1\n${metadata('IngressClass', 'nginx', true)}${defaultClass}spec:\n  controller: k8s.io/${name}\n`,
    ...admission.configuration,
  ].join('---\n');
}
