{{/*
The URL of a runbook, or nothing if no address is set: a relative link would lead nowhere from
Grafana or Alertmanager. Takes a dict: root, path (such as docs/runbooks/BarDown.md).
*/}}
{{- define "bitebyte-operator.runbookUrl" -}}
{{- $monitoring := .root.Values.monitoring -}}
{{- if $monitoring.manualUrl -}}
{{- printf "%s/%s/" (trimSuffix "/" $monitoring.manualUrl) (trimSuffix ".md" .path) -}}
{{- else if $monitoring.repositoryUrl -}}
{{- printf "%s%s" $monitoring.repositoryUrl .path -}}
{{- end -}}
{{- end -}}
