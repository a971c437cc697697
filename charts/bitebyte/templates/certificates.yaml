{{- if (.Values.certificates).issuerName }}
{{- range $role := list "peer" "admin" }}
---
# cert-manager issues a CA instead of leaf certificates: it replaces a Secret all at once, and
# members need to trust the old and the new CA for a while.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ include "bitebyte.name" $ }}-{{ $role }}-authority
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "bitebyte.labels" $ | nindent 4 }}
spec:
  isCA: true
  commonName: {{ include "bitebyte.name" $ }} {{ $role }} authority
  secretName: {{ include "bitebyte.authority" (list $ $role) | quote }}
  duration: 8760h
  privateKey:
    algorithm: ECDSA
    size: 256
    rotationPolicy: Always
  issuerRef:
    name: {{ $.Values.certificates.issuerName | quote }}
    kind: {{ $.Values.certificates.issuerKind | default "Issuer" }}
    group: cert-manager.io
{{- end }}
{{- end }}
