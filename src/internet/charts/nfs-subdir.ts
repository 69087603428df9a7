/** The chart of nfs-subdir-external-provisioner. */
import {
  deploymentManifest,
  provisionerRepository,
  rbacManifest,
} from '../../addons/nfs-subdir/manifest.ts';
import { fullnameTemplate, nameValues } from './application-parts.ts';
import { type ChartSource, valuesHeader } from './chart-source.ts';

const chart = 'nfs-subdir-external-provisioner';
const fullname = `{{ include "${chart}.fullname" . }}`;
const provisioner = `{{ .Values.storageClass.provisionerName | default (print "cluster.local/" (include "${chart}.fullname" .)) }}`;

export const nfsSubdirChart = (): ChartSource => ({
  name: chart,
  description: 'volumes on your own NFS server',
  keywords: ['nfs', 'storage', 'provisioner'],
  versions: [
    ['4.0.18', '4.0.2'],
    ['4.0.17', '4.0.2'],
  ],
  files: (version) => ({
    'values.yaml': `${valuesHeader}
replicaCount: 1
image:
  repository: ${provisionerRepository}
  tag: v${version}
nfs:
  server: ""
  path: /nfs-storage
  # For the volumes of the class.
  mountOptions: []
storageClass:
  create: true
  name: nfs-client
  provisionerName: ""
  defaultClass: false
  allowVolumeExpansion: true
  reclaimPolicy: Delete
  volumeBindingMode: Immediate
  # Whether the directory of a deleted volume is renamed, and not deleted.
  archiveOnDelete: true
  # delete or retain. It overrides archiveOnDelete.
  onDelete: ""
  pathPattern: ""
${nameValues}
`,
    'templates/_helpers.tpl': fullnameTemplate(chart),
    'templates/rbac.yaml': rbacManifest(fullname, '{{ .Release.Namespace }}'),
    'templates/deployment.yaml': deploymentManifest({
      name: fullname,
      app: chart,
      namespace: '{{ .Release.Namespace }}',
      replicas: '{{ .Values.replicaCount }}',
      image: '{{ .Values.image.repository }}:{{ .Values.image.tag }}',
      provisioner,
      server: '{{ .Values.nfs.server }}',
      path: '{{ .Values.nfs.path }}',
      volume: `${chart}-root`,
    }).replaceAll(/^( +)app: .*\n/gm, '$&$1release: {{ .Release.Name }}\n'),
    'templates/storageclass.yaml': `{{- if .Values.storageClass.create }}
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: {{ .Values.storageClass.name }}
  {{- if .Values.storageClass.defaultClass }}
  annotations:
    storageclass.kubernetes.io/is-default-class: "true"
  {{- end }}
provisioner: ${provisioner}
{{- with .Values.nfs.mountOptions }}
mountOptions: {{ toJson . }}
{{- end }}
{{- with .Values.storageClass }}
allowVolumeExpansion: {{ .allowVolumeExpansion }}
reclaimPolicy: {{ .reclaimPolicy }}
volumeBindingMode: {{ .volumeBindingMode }}
parameters:
  archiveOnDelete: {{ quote .archiveOnDelete }}
  {{- with .onDelete }}
  onDelete: {{ quote . }}
  {{- end }}
  {{- with .pathPattern }}
  pathPattern: {{ quote . }}
  {{- end }}
{{- end }}
{{- end }}
`,
  }),
});
