/** The chart traefik. Its objects and values have the names of the real chart's. */
import { traefikVersion } from '../../addons/traefik/program.ts';
import { imageValues, metadataOf, namedTemplates, optionalField } from './application-parts.ts';
import { type ChartSource, valuesHeader } from './chart-source.ts';

const fullname = '{{ include "traefik.fullname" . }}';

const values = (): string => `${valuesHeader}
deployment:
  replicas: 1

ingressClass:
  enabled: true
  # Gives this class to new Ingresses that name none.
  isDefaultClass: true
  name: ""

providers:
  kubernetesIngress:
    # If it is false, the prefix /api also matches /apis.
    strictPrefixMatching: false

ports:
  web: {port: 8000, exposedPort: 80, nodePort: null}
  websecure: {port: 8443, exposedPort: 443, nodePort: null}

service:
  spec:
    type: LoadBalancer
${imageValues('traefik')}
additionalArguments: []
resources: {}
nodeSelector: {}
tolerations: []
`;

const access = (): string => `apiVersion: v1
kind: ServiceAccount
${metadataOf('traefik')}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: ${fullname}-{{ .Release.Namespace }}
rules:
  - {apiGroups: [""], resources: [services, secrets], verbs: [get, list, watch]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}
  - {apiGroups: [networking.k8s.io], resources: [ingresses, ingressclasses], verbs: [get, list, watch]}
  - {apiGroups: [networking.k8s.io], resources: [ingresses/status], verbs: [update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: ${fullname}-{{ .Release.Namespace }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: ${fullname}-{{ .Release.Namespace }}
subjects:
  - kind: ServiceAccount
    name: ${fullname}
    namespace: {{ .Release.Namespace }}
`;

const deployment = (): string => `apiVersion: apps/v1
kind: Deployment
${metadataOf('traefik')}
spec:
  replicas: {{ .Values.deployment.replicas }}
  selector:
    matchLabels:
      {{- include "traefik.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "traefik.labels" . | nindent 8 }}
    spec:
      serviceAccountName: ${fullname}
      ${optionalField('nodeSelector', 'nodeSelector', 6)}
      ${optionalField('tolerations', 'tolerations', 6)}
      containers:
        - name: traefik
          image: {{ include "traefik.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            - --entryPoints.traefik.address=:8080/tcp
            - --entryPoints.web.address=:{{ .Values.ports.web.port }}/tcp
            - --entryPoints.websecure.address=:{{ .Values.ports.websecure.port }}/tcp
            - --entryPoints.websecure.http.tls=true
            - --ping=true
            - --providers.kubernetesingress
            - --providers.kubernetesingress.allowEmptyServices=true
            - --providers.kubernetesingress.ingressendpoint.publishedservice={{ .Release.Namespace }}/${fullname}
            - --providers.kubernetesingress.strictPrefixMatching={{ .Values.providers.kubernetesIngress.strictPrefixMatching }}
            {{- if dig "kubernetesGateway" "enabled" false .Values.providers }}
            - --providers.kubernetesgateway
            {{- end }}
            {{- range .Values.additionalArguments }}
            - {{ quote . }}
            {{- end }}
          ports:
            {{- range $name, $port := pick .Values.ports "web" "websecure" }}
            - name: {{ $name }}
              containerPort: {{ $port.port }}
            {{- end }}
          readinessProbe:
            httpGet: {path: /ping, port: 8080}
            initialDelaySeconds: 2
          ${optionalField('resources', 'resources', 10)}
`;

const service = (): string => `apiVersion: v1
kind: Service
${metadataOf('traefik')}
spec:
  {{- toYaml .Values.service.spec | nindent 2 }}
  selector:
    {{- include "traefik.selectorLabels" . | nindent 4 }}
  ports:
    {{- range $name, $port := pick .Values.ports "web" "websecure" }}
    - name: {{ $name }}
      port: {{ $port.exposedPort }}
      targetPort: {{ $name }}
      {{- with $port.nodePort }}
      nodePort: {{ . }}
      {{- end }}
    {{- end }}
`;

const ingressClass = `{{- if .Values.ingressClass.enabled }}
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: {{ .Values.ingressClass.name | default (include "traefik.fullname" .) }}
  annotations:
    ingressclass.kubernetes.io/is-default-class: {{ quote .Values.ingressClass.isDefaultClass }}
spec:
  controller: traefik.io/ingress-controller
{{- end }}
`;

const notes = `Kubarium's Traefik serves only Ingresses: it has no dashboard, IngressRoutes or Gateways.
To see its ports, run:

  kubectl get service -n {{ .Release.Namespace }} ${fullname}
`;

export const traefikChart = (): ChartSource => ({
  name: 'traefik',
  description: 'an Ingress controller',
  keywords: ['ingress', 'proxy'],
  versions: [['41.3.0', traefikVersion]],
  files: () => ({
    'values.yaml': values(),
    'templates/NOTES.txt': notes,
    'templates/_helpers.tpl': namedTemplates('traefik'),
    'templates/access.yaml': access(),
    'templates/deployment.yaml': deployment(),
    'templates/ingressclass.yaml': ingressClass,
    'templates/service.yaml': service(),
  }),
});
