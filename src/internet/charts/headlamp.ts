/** The chart headlamp. Its objects and values have the names of the real chart's. */
import { headlampVersions } from '../../addons/dashboard/manifest.ts';
import {
  hostsIngress,
  imageValues,
  metadataOf,
  namedTemplates,
  optionalField,
} from './application-parts.ts';
import { type ChartSource, sameVersions, valuesHeader } from './chart-source.ts';

const fullname = '{{ include "headlamp.fullname" . }}';

const values = (): string => `${valuesHeader}
replicaCount: 1

# The permissions of the release's ServiceAccount, and so of whoever has its token.
clusterRoleBinding:
  create: true
  clusterRoleName: cluster-admin

service:
  type: ClusterIP
  port: 80
  nodePort: null

ingress:
  enabled: false
  ingressClassName: ""
  annotations: {}
  # Each has a host, and paths with a path and a type.
  hosts: []
  tls: []
${imageValues('headlamp-k8s/headlamp', 'ghcr.io')}
resources: {}
nodeSelector: {}
tolerations: []
`;

const account = (): string => `apiVersion: v1
kind: ServiceAccount
${metadataOf('headlamp')}
{{- if .Values.clusterRoleBinding.create }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: ${fullname}-admin
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ .Values.clusterRoleBinding.clusterRoleName }}
subjects:
  - kind: ServiceAccount
    name: ${fullname}
    namespace: {{ .Release.Namespace }}
{{- end }}
`;

const deployment = (): string => `apiVersion: apps/v1
kind: Deployment
${metadataOf('headlamp')}
spec:
  replicas: {{ .Values.replicaCount }}
  selector:
    matchLabels:
      {{- include "headlamp.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "headlamp.selectorLabels" . | nindent 8 }}
    spec:
      serviceAccountName: ${fullname}
      ${optionalField('nodeSelector', 'nodeSelector', 6)}
      ${optionalField('tolerations', 'tolerations', 6)}
      containers:
        - name: headlamp
          image: {{ include "headlamp.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: [-in-cluster, -plugins-dir=/headlamp/plugins]
          ports:
            - name: http
              containerPort: 4466
          readinessProbe:
            httpGet: {path: /, port: http}
          ${optionalField('resources', 'resources', 10)}
`;

const service = (): string => `apiVersion: v1
kind: Service
${metadataOf('headlamp')}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "headlamp.selectorLabels" . | nindent 4 }}
  ports:
    - name: http
      port: {{ .Values.service.port }}
      targetPort: http
      {{- if and .Values.service.nodePort (ne .Values.service.type "ClusterIP") }}
      nodePort: {{ .Values.service.nodePort }}
      {{- end }}
`;

const notes = `To get a token, and to open Headlamp at http://localhost:8080, run:

  kubectl -n {{ .Release.Namespace }} create token ${fullname}
  kubectl -n {{ .Release.Namespace }} port-forward service/${fullname} 8080:{{ .Values.service.port }}
`;

export const headlampChart = (): ChartSource => ({
  name: 'headlamp',
  description: 'a web interface',
  keywords: ['dashboard', 'ui'],
  versions: sameVersions(headlampVersions),
  files: () => ({
    'values.yaml': values(),
    'templates/NOTES.txt': notes,
    'templates/_helpers.tpl': namedTemplates('headlamp').replace(
      'default .Chart.AppVersion',
      'default (print "v" .Chart.AppVersion)',
    ),
    'templates/account.yaml': account(),
    'templates/deployment.yaml': deployment(),
    'templates/ingress.yaml': hostsIngress('headlamp', 'ingressClassName', 'type'),
    'templates/service.yaml': service(),
  }),
});
