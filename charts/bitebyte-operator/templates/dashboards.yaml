{{- if .Values.monitoring.dashboards.create }}
{{- range $path, $_ := .Files.Glob "files/monitoring/*.json" }}
{{- $dashboard := $.Files.Get $path | mustFromJson }}
{{- range $panel := $dashboard.panels }}
{{- range $link := $panel.links }}
{{- $url := include "bitebyte-operator.runbookUrl" (dict "root" $ "path" $link.url) }}
{{- if $url }}
{{- $_ := set $link "url" $url }}
{{- else }}
{{- $_ := unset $panel "links" }}
{{- end }}
{{- end }}
{{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "bitebyte-operator.fullname" $ }}-{{ base $path | trimPrefix "bitebyte-" | trimSuffix ".json" }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "bitebyte-operator.labels" $ | nindent 4 }}
    {{- with $.Values.monitoring.dashboards.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
data:
  {{ base $path }}: {{ mustToRawJson $dashboard | quote }}
{{- end }}
{{- end }}
