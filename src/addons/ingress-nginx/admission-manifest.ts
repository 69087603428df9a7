/** The objects of ingress-nginx's manifest that set up its admission webhook. */
import { type IngressRelease, hasBackport } from './releases.ts';

const namespace = 'ingress-nginx';
const name = `${namespace}-admission`;
const service = `${namespace}-controller-admission`;
const rbac = 'apiVersion: rbac.authorization.k8s.io/v1\n';

/**
 * @param selector the labels of the controller's Pods.
 * @param metadataOf renders the kind and metadata of one of the controller's objects.
 */
export function admissionManifest(
  { controller, certgen }: IngressRelease,
  selector: string,
  metadataOf: (kind: string, name: string, isGlobal?: boolean) => string,
): Readonly<Record<'access' | 'service' | 'jobs' | 'configuration', readonly string[]>> {
  const metadata: typeof metadataOf = (...args) =>
    metadataOf(...args).replace('component: controller', 'component: admission-webhook');
  const role = (kind: string, rule: string) => [
    `${rbac}${metadata(kind, name, kind !== 'Role')}rules:\n- ${rule}\n`,
    `${rbac}${metadata(`${kind}Binding`, name, kind !== 'Role')}roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ${kind}
  name: ${name}
subjects:
- kind: ServiceAccount
  name: ${name}
  namespace: ${namespace}
`,
  ];
  const job = (verb: string, flags: readonly string[]) =>
    `apiVersion: batch/v1\n${metadata('Job', `${name}-${verb}`)}spec:
  template:
    metadata:
      labels:
        app.kubernetes.io/component: admission-webhook
        app.kubernetes.io/instance: ${namespace}
        app.kubernetes.io/name: ${namespace}
      name: ${name}-${verb}
    spec:
      containers:
      - args:
        - ${verb}
${flags.map((flag) => `        - ${flag}\n`).join('')}        - --namespace=$(POD_NAMESPACE)
        - --secret-name=${name}
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        image: registry.k8s.io/${namespace}/kube-webhook-certgen:${certgen}
        imagePullPolicy: IfNotPresent
        name: ${verb}
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop: [ALL]
          readOnlyRootFilesystem: true
          runAsGroup: 65532
          runAsNonRoot: true
          runAsUser: 65532
          seccompProfile:
            type: RuntimeDefault
      nodeSelector:
        kubernetes.io/os: linux
      restartPolicy: OnFailure
      serviceAccountName: ${name}
${hasBackport(controller, '1.11.7', '1.12.3') ? '  ttlSecondsAfterFinished: 0\n' : ''}`;
  return {
    access: [
      `apiVersion: v1\nautomountServiceAccountToken: true\n${metadata('ServiceAccount', name)}`,
      ...role('Role', 'apiGroups: [""]\n  resources: [secrets]\n  verbs: [get, create]'),
      ...role(
        'ClusterRole',
        'apiGroups: [admissionregistration.k8s.io]\n  resources: [validatingwebhookconfigurations]\n  verbs: [get, update]',
      ),
    ],
    service: [
      `apiVersion: v1\n${metadataOf('Service', service)}spec:
  ports:
  - appProtocol: https
    name: https-webhook
    port: 443
    targetPort: webhook
  selector:
${selector}  type: ClusterIP
`,
    ],
    jobs: [
      job('create', [`--host=${service},${service}.$(POD_NAMESPACE).svc`]),
      job('patch', [
        `--webhook-name=${name}`,
        '--patch-mutating=false',
        '--patch-failure-policy=Fail',
      ]),
    ],
    configuration: [
      `apiVersion: admissionregistration.k8s.io/v1
${metadata('ValidatingWebhookConfiguration', name, true)}webhooks:
- admissionReviewVersions: [v1]
  clientConfig:
    service:
      name: ${service}
      namespace: ${namespace}
      path: /networking/v1/ingresses
      port: 443
  failurePolicy: Fail
  matchPolicy: Equivalent
  name: validate.nginx.ingress.kubernetes.io
  rules:
  - apiGroups: [networking.k8s.io]
    apiVersions: [v1]
    operations: [CREATE, UPDATE]
    resources: [ingresses]
  sideEffects: None
`,
    ],
  };
}
