/** The charts nginx, apache and node: a Deployment, a Service and an optional Ingress. */
import {
  imageValues,
  metadataOf,
  namedTemplates,
  notesHeader,
  optionalField,
} from './application-parts.ts';
import { type ChartSource, valuesHeader } from './chart-source.ts';

interface WebServer extends Omit<ChartSource, 'files'> {
  readonly image: string;
  readonly registry?: string;
  readonly port: number;
  readonly serviceType: string;
  /** The folder that the server serves. With it, the chart has the value `message`. */
  readonly documentRoot?: string;
}

const values = (server: WebServer): string => `${valuesHeader}
# The number of Pods.
replicaCount: 1
${server.documentRoot ? `\n# The text of the start page. If it is empty, the image's own page is served.\nmessage: ""\n` : ''}
service:
  # ClusterIP, NodePort or LoadBalancer.
  type: ${server.serviceType}
  ports:
    http: 80
  nodePorts:
    # If it is empty, the cluster chooses a port.
    http: ""

ingress:
  enabled: false
  hostname: ${server.name}.local
  ingressClassName: ""
  path: /
${imageValues(server.image, server.registry)}
# Environment variables, each with a name and a value.
extraEnvVars: []
podLabels: {}
resources: {}
nodeSelector: {}
tolerations: []
`;

const deployment = ({ name, port, documentRoot }: WebServer): string => `apiVersion: apps/v1
kind: Deployment
${metadataOf(name)}
spec:
  replicas: {{ .Values.replicaCount }}
  selector:
    matchLabels:
      {{- include "${name}.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "${name}.labels" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
${documentRoot ? pageChecksum : ''}    spec:
      ${optionalField('nodeSelector', 'nodeSelector', 6)}
      ${optionalField('tolerations', 'tolerations', 6)}
      containers:
        - name: ${name}
          image: {{ include "${name}.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          ports:
            - name: http
              containerPort: ${port}
          readinessProbe:
            tcpSocket:
              port: http
            periodSeconds: 5
          ${optionalField('env', 'extraEnvVars', 10)}
          ${optionalField('resources', 'resources', 10)}
${documentRoot ? pageVolume(name, documentRoot) : ''}`;

const pageChecksum = `      {{- with .Values.message }}
      annotations:
        checksum/page: {{ toString . | sha256sum | quote }}
      {{- end }}
`;

const pageVolume = (name: string, root: string): string => `      {{- if .Values.message }}
          volumeMounts:
            - name: page
              mountPath: ${root}
      volumes:
        - name: page
          configMap:
            name: {{ include "${name}.fullname" . }}
      {{- end }}
`;

const page = (name: string): string => `{{- if .Values.message }}
apiVersion: v1
kind: ConfigMap
${metadataOf(name)}
data:
  index.html: {{ printf "<h1>%v</h1>\\n" .Values.message | quote }}
{{- end }}
`;

const service = (name: string): string => `apiVersion: v1
kind: Service
${metadataOf(name)}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "${name}.selectorLabels" . | nindent 4 }}
  ports:
    - name: http
      port: {{ .Values.service.ports.http }}
      targetPort: http
      {{- if and .Values.service.nodePorts.http (ne .Values.service.type "ClusterIP") }}
      nodePort: {{ .Values.service.nodePorts.http }}
      {{- end }}
`;

const ingress = (name: string): string => `{{- if .Values.ingress.enabled }}
apiVersion: networking.k8s.io/v1
kind: Ingress
${metadataOf(name)}
spec:
  {{- with .Values.ingress.ingressClassName }}
  ingressClassName: {{ . }}
  {{- end }}
  rules:
    - host: {{ .Values.ingress.hostname }}
      http:
        paths:
          - path: {{ .Values.ingress.path }}
            pathType: Prefix
            backend:
              service:
                name: {{ include "${name}.fullname" . }}
                port:
                  name: http
{{- end }}
`;

const notes = (name: string): string => `${notesHeader}
To open the site at http://localhost:8080, run:

  kubectl port-forward -n {{ .Release.Namespace }} service/{{ include "${name}.fullname" . }} 8080:{{ .Values.service.ports.http }}
`;

const webServerChart = (server: WebServer): ChartSource => ({
  ...server,
  files: () => ({
    'values.yaml': values(server),
    'templates/NOTES.txt': notes(server.name),
    'templates/_helpers.tpl': namedTemplates(server.name),
    'templates/deployment.yaml': deployment(server),
    'templates/ingress.yaml': ingress(server.name),
    ...(server.documentRoot && { 'templates/page.yaml': page(server.name) }),
    'templates/service.yaml': service(server.name),
  }),
});

export const webServerCharts = (): ChartSource[] => [
  webServerChart({
    name: 'apache',
    description: 'the Apache HTTP Server',
    keywords: ['httpd', 'http', 'web'],
    versions: [
      ['11.3.2', '2.4.63'],
      ['11.2.14', '2.4.62'],
      ['10.9.1', '2.4.58'],
    ],
    image: 'httpd',
    port: 80,
    serviceType: 'LoadBalancer',
    documentRoot: '/usr/local/apache2/htdocs',
  }),
  webServerChart({
    name: 'nginx',
    description: 'the NGINX web server',
    keywords: ['http', 'web', 'reverse proxy'],
    versions: [
      ['21.0.0', '1.29.0'],
      ['20.0.0', '1.28.0'],
      ['19.0.0', '1.27.4'],
      ['18.1.0', '1.27.0'],
    ],
    image: 'nginx',
    port: 80,
    serviceType: 'LoadBalancer',
    documentRoot: '/usr/share/nginx/html',
  }),
  webServerChart({
    name: 'node',
    description: 'a sample Node.js server',
    keywords: ['javascript', 'nodejs'],
    versions: [
      ['19.1.7', '1.0'],
      ['19.0.2', '1.0'],
    ],
    registry: 'gcr.io',
    image: 'google-samples/node-hello',
    port: 8080,
    serviceType: 'ClusterIP',
  }),
];
