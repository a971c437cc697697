{{/*
"true" if the alerts get the standard severities, critical and warning. Routes may match page, ticket
and info, so an installed PrometheusRule keeps those. So does `helm template`, which cannot tell a
new install from an upgrade: its lookup returns nothing, not even an empty list.
*/}}
{{- define "bitebyte-operator.hasStandardSeverities" -}}
{{- $found := lookup "monitoring.coreos.com/v1" "PrometheusRule" .Release.Namespace "" -}}
{{- $isStandard := not (empty $found) -}}
{{- range get $found "items" | default list -}}
{{- if eq .metadata.name (include "bitebyte-operator.fullname" $) -}}
{{- $isStandard = hasKey (.metadata.annotations | default dict) "bitebyte.io/standard-severities" -}}
{{- end -}}
{{- end -}}
{{- if $isStandard }}true{{ end -}}
{{- end -}}

{{/* The label for each severity in files/monitoring/rules.yaml, as JSON. */}}
{{- define "bitebyte-operator.severities" -}}
{{- $labels := dict "page" "page" "ticket" "ticket" "info" "info" -}}
{{- if include "bitebyte-operator.hasStandardSeverities" . -}}
{{- $labels = dict "page" "critical" "ticket" "warning" "info" "warning" -}}
{{- end -}}
{{- range $severity, $label := .Values.monitoring.alerts.severities -}}
{{- if $label }}{{ $_ := set $labels $severity $label }}{{ end -}}
{{- end -}}
{{- toJson $labels -}}
{{- end -}}
