{{- with .Values.gateway }}
{{- if .host }}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ include "bitebyte.name" $ }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "bitebyte.labels" $ | nindent 4 }}
# Defaults are spelled out, so that the stored route equals this one and GitOps tools see no drift.
spec:
  parentRefs:
    - group: gateway.networking.k8s.io
      kind: Gateway
      name: {{ required "gateway.host needs gateway.name, the Gateway that serves it" .name | quote }}
      {{- with .namespace }}
      namespace: {{ . | quote }}
      {{- end }}
      {{- with .sectionName }}
      sectionName: {{ . | quote }}
      {{- end }}
  hostnames: [{{ .host | quote }}]
  rules:
    - matches:
        - path: {type: PathPrefix, value: /}
      backendRefs:
        - group: ""
          kind: Service
          weight: 1
          name: {{ include "bitebyte.name" $ }}-{{ lower .backend }}
          port: 80
      # Disable the timeout: event streams stay open for hours, and Envoy's default is 15 s.
      timeouts:
        request: 0s
{{- end }}
{{- end }}
