kind: Parent
metadata:
  name: {{ include "lib.name" . }}
values: {{ toJson .Values }}
subcharts: {{ keys .Subcharts | sortAlpha | toJson }}
team: {{ .Chart.Annotations.team }}{{ .Chart.Annotations.none }}
{{- define "greeting" }}from the parent{{ end }}
