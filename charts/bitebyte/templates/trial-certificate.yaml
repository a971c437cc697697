{{- if and .Values.ingress.host .Values.ingress.trialCertificate }}
{{- $name := include "bitebyte.trialSecret" . }}
{{- $stored := lookup "v1" "Secret" .Release.Namespace $name }}
{{- $own := .Values.ingress.tlsSecretName }}
{{- /* The Ingress keeps its host and the trial certificate until the replacement exists. */}}
{{- $isHeld := and $own $stored (not (lookup "v1" "Secret" .Release.Namespace $own)) }}
{{- $storedHost := dig "metadata" "annotations" "bitebyte.io/host" "" $stored }}
{{- $host := ternary $storedHost .Values.ingress.host (not (empty $isHeld)) }}
{{- if or (not $own) (and $storedHost (or $isHeld (eq $own $name))) }}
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
  {{- if eq $host $storedHost }}
  {{- toYaml $stored.data | nindent 2 }}
  {{- else }}
  {{- $made := genSelfSignedCert "BiteByte trial certificate" nil (list $host) 365 }}
  tls.crt: {{ $made.Cert | b64enc }}
  tls.key: {{ $made.Key | b64enc }}
  {{- end }}
{{- end }}
{{- end }}
