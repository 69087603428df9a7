kind: Files
metadata:
  name: files
all: {{ range $path, $_ := .Files }}{{ $path }} {{ end }}
lines: {{ .Files.Lines "conf/a.ini" | toJson }}
bytes: {{ .Files.GetBytes "conf/deep/c.ini" }}
config: {{- (.Files.Glob "conf/*").AsConfig | nindent 2 }}
secrets: {{- (.Files.Glob "**.{ini,md}").AsSecrets | nindent 2 }}
none: {{ (.Files.Glob "none").AsConfig }}{{ .Files.Get "templates/files.yaml" }}
