/** The chart redis: a master, optional replicas, and a generated password. */
import {
  imageValues,
  metadataOf,
  namedTemplates,
  notesHeader,
  optionalField,
} from './application-parts.ts';
import { type ChartSource, valuesHeader } from './chart-source.ts';

type Role = 'master' | 'replica';

const roleValues = `  resources: {}
  persistence:
    # Keeps the data on a PersistentVolumeClaim. The cluster needs a StorageClass for this.
    enabled: false
    storageClass: ""
    size: 1Gi
`;

const values = (): string => `${valuesHeader}
# standalone, or replication for a master with replicas.
architecture: replication

auth:
  enabled: true
  # If it is empty, a password is generated once and kept in upgrades.
  password: ""

master:
${roleValues}
replica:
  replicaCount: 3
${roleValues}${imageValues('redis')}`;

const secret = (): string => `{{- if .Values.auth.enabled }}
{{- $old := lookup "v1" "Secret" .Release.Namespace (include "redis.fullname" .) }}
apiVersion: v1
kind: Secret
${metadataOf('redis')}
data:
  {{- if .Values.auth.password }}
  redis-password: {{ .Values.auth.password | toString | b64enc | quote }}
  {{- else }}
  redis-password: {{ dig "data" "redis-password" (randAlphaNum 10 | b64enc) $old | quote }}
  {{- end }}
{{- end }}
`;

const suffixOf = (role: Role): string => (role === 'master' ? '-master' : '-replicas');

const selector = (role: Role, indent: number): string =>
  `{{- include "redis.selectorLabels" . | nindent ${indent} }}\n${' '.repeat(indent)}app.kubernetes.io/component: ${role}`;

const service = (role: Role): string => `apiVersion: v1
kind: Service
${metadataOf('redis', suffixOf(role))}
spec:
  selector:
    ${selector(role, 4)}
  ports:
    - name: tcp-redis
      port: 6379
`;

const replicaArguments = `
            - --replicaof
            - {{ include "redis.fullname" . }}-master
            - "6379"`;

const statefulSet = (role: Role): string => `apiVersion: apps/v1
kind: StatefulSet
${metadataOf('redis', suffixOf(role))}
spec:
  replicas: ${role === 'master' ? '1' : '{{ .Values.replica.replicaCount }}'}
  serviceName: {{ include "redis.fullname" . }}${suffixOf(role)}
  selector:
    matchLabels:
      ${selector(role, 6)}
  template:
    metadata:
      labels:
        {{- include "redis.labels" . | nindent 8 }}
        app.kubernetes.io/component: ${role}
      annotations:
        checksum/password: {{ .Values.auth.password | toString | sha256sum | quote }}
    spec:
      containers:
        - name: redis
          image: {{ include "redis.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            - --appendonly
            - "yes"${role === 'replica' ? replicaArguments : ''}
          {{- if .Values.auth.enabled }}
            - --requirepass
            - $(REDIS_PASSWORD)
            - --masterauth
            - $(REDIS_PASSWORD)
          env:
            - name: REDIS_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: {{ include "redis.fullname" . }}
                  key: redis-password
          {{- end }}
          ports:
            - name: redis
              containerPort: 6379
          readinessProbe:
            tcpSocket:
              port: redis
            periodSeconds: 5
          ${optionalField('resources', `${role}.resources`, 10)}
          volumeMounts:
            - name: redis-data
              mountPath: /data
  {{- if .Values.${role}.persistence.enabled }}
  volumeClaimTemplates:
    - metadata:
        name: redis-data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.${role}.persistence.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.${role}.persistence.size }}
  {{- else }}
      volumes:
        - name: redis-data
          emptyDir: {}
  {{- end }}
`;

const notes = `${notesHeader}
Redis listens at {{ include "redis.fullname" . }}-master.{{ .Release.Namespace }}, port 6379. To connect, run:
{{ if .Values.auth.enabled }}
  export REDIS_PASSWORD=$(kubectl get secret -n {{ .Release.Namespace }} {{ include "redis.fullname" . }} -o jsonpath='{.data.redis-password}' | base64 -d)
{{- end }}
  kubectl exec -it -n {{ .Release.Namespace }} {{ include "redis.fullname" . }}-master-0 -- redis-cli{{ if .Values.auth.enabled }} -a "$REDIS_PASSWORD"{{ end }}
`;

const objectsOf = (role: Role): string => `${service(role)}---\n${statefulSet(role)}`;

export const redisChart = (): ChartSource => ({
  name: 'redis',
  description: 'the Redis database',
  keywords: ['keyvalue', 'cache'],
  versions: [
    ['20.6.2', '7.4.2'],
    ['20.0.3', '7.4.0'],
    ['19.6.4', '7.2.5'],
  ],
  files: () => ({
    'values.yaml': values(),
    'templates/NOTES.txt': notes,
    'templates/_helpers.tpl': namedTemplates('redis'),
    'templates/master.yaml': objectsOf('master'),
    'templates/replicas.yaml': `{{- if eq .Values.architecture "replication" }}\n${objectsOf('replica')}{{- end }}\n`,
    'templates/secret.yaml': secret(),
  }),
});
