kind: Child
name: {{ include "lib.name" . }} {{ .Template.BasePath }} {{ .Chart.IsRoot }}
greeting: {{ include "greeting" . }}
{{- define "greeting" }}from the child{{ end }}
