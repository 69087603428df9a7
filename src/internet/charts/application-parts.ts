/** The values and templates that the application charts share. */

export const imageValues = (repository: string, registry = 'docker.io'): string => `
# Replaces the chart's name in the names of the objects.
nameOverride: ""
# Replaces the whole name, which is RELEASE-CHART by default.
fullnameOverride: ""
# Labels for all objects.
commonLabels: {}

image:
  registry: ${registry}
  repository: ${repository}
  # If it is empty, the chart's appVersion is used.
  tag: ""
  pullPolicy: IfNotPresent
`;

/** Named templates are shared with a parent chart, so their names start with the chart's. */
export const namedTemplates = (chart: string): string => `{{/* The name of the objects. */}}
{{- define "${chart}.fullname" -}}
{{- $name := .Values.nameOverride | default .Chart.Name -}}
{{- $joined := ternary .Release.Name (printf "%s-%s" .Release.Name $name) (contains $name .Release.Name) -}}
{{- .Values.fullnameOverride | default $joined | trunc 63 | trimSuffix "-" -}}
{{- end }}

{{/* The labels that select the Pods. They must not change in an upgrade. */}}
{{- define "${chart}.selectorLabels" -}}
app.kubernetes.io/name: {{ .Values.nameOverride | default .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "${chart}.labels" -}}
{{ include "${chart}.selectorLabels" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
{{- with .Values.commonLabels }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "${chart}.image" -}}
{{ .Values.image.registry }}/{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end }}
`;

/** Returns an object's `metadata`. @param suffix follows the release's full name. */
export const metadataOf = (chart: string, suffix = ''): string => `metadata:
  name: {{ include "${chart}.fullname" . }}${suffix}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "${chart}.labels" . | nindent 4 }}`;

/** Returns a field that is left out while its value is empty. */
export const optionalField = (name: string, value: string, indent: number): string =>
  [
    `{{- with .Values.${value} }}`,
    `${name}:`,
    `  {{- toYaml . | nindent ${indent + 2} }}`,
    '{{- end }}',
  ].join(`\n${' '.repeat(indent)}`);

export const notesHeader = `CHART NAME: {{ .Chart.Name }}
CHART VERSION: {{ .Chart.Version }}
APP VERSION: {{ .Chart.AppVersion }}
`;
