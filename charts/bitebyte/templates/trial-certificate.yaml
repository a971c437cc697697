{{- if and .Values.ingress.host .Values.ingress.trialCertificate }}
{{- $name := include "bitebyte.trialSecret" . }}
{{- $host := .Values.ingress.host }}
{{- $stored := lookup "v1" "Secret" .Release.Namespace $name }}
{{- $own := .Values.ingress.tlsSecretName }}
{{- /* The Ingress uses the trial certificate until its replacement exists. */}}
{{- $isInUse := and $own $stored (or (eq $own $name) (not (lookup "v1" "Secret" .Release.Namespace $own))) }}
{{- if or (not $own) $isInUse }}
apiVersion: v1
kind: Secret
type: kubernetes.io/tls
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "bitebyte.labels" . | nindent 4 }}
  annotations:
    bitebyte.io/host: {{ $host | quote }}
data:
  {{- /* An upgrade keeps the certificate, because browsers remember their exception for it. */}}
  {{- if eq $host (dig "metadata" "annotations" "bitebyte.io/host" "" $stored) }}
  {{- toYaml $stored.data | nindent 2 }}
  {{- else }}
  {{- $made := genSelfSignedCert "BiteByte trial certificate" nil (list $host) 365 }}
  tls.crt: {{ $made.Cert | b64enc }}
  tls.key: {{ $made.Key | b64enc }}
  {{- end }}
{{- end }}
{{- end }}
