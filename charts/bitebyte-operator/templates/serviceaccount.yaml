{{- if .Values.serviceAccount.create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "bitebyte-operator.serviceAccountName" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "bitebyte-operator.labels" . | nindent 4 }}
    {{- range $key, $value := .Values.serviceAccount.labels }}
    {{- if hasKey (include "bitebyte-operator.labels" $ | fromYaml) $key }}
    {{- fail (printf "serviceAccount.labels: %s is reserved, because the chart sets it" $key) }}
    {{- end }}
    {{- dict $key $value | toYaml | nindent 4 }}
    {{- end }}
  {{- with .Values.serviceAccount.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
# The operator's pods mount the token explicitly. Other pods with this account get none by default.
automountServiceAccountToken: false
{{- end }}
