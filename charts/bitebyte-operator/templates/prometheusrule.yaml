{{- if .Values.monitoring.alerts.create }}
{{- include "bitebyte-operator.needsPrometheusOperator" (dict "root" . "value" "monitoring.alerts.create") }}
{{- $rules := .Files.Get "files/monitoring/rules.yaml" | fromYaml }}
{{- $severities := include "bitebyte-operator.severities" . | fromJson }}
{{- range $group := $rules.groups }}
{{- range $rule := $group.rules }}
{{- if $rule.alert }}
{{- $_ := set $rule.labels "severity" (get $severities $rule.labels.severity) }}
{{- end }}
{{- with $rule.annotations }}
{{- $_ := set . "dashboard_url" (printf "%s%s" $.Values.monitoring.grafanaUrl .dashboard_url) }}
{{- $url := include "bitebyte-operator.runbookUrl" (dict "root" $ "path" .runbook_url) }}
{{- if $url }}
{{- $_ := set . "runbook_url" $url }}
{{- else }}
{{- $_ := unset . "runbook_url" }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "bitebyte-operator.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "bitebyte-operator.labels" . | nindent 4 }}
    {{- with .Values.monitoring.alerts.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- if include "bitebyte-operator.hasStandardSeverities" . }}
  annotations:
    bitebyte.io/standard-severities: "true"
  {{- end }}
spec:
  {{- toYaml $rules | nindent 2 }}
{{- end }}
