{{- if .Values.monitoring.podMonitor.create }}
{{- include "bitebyte-operator.needsPrometheusOperator" (dict "root" . "value" "monitoring.podMonitor.create") }}
{{- $monitor := .Values.monitoring.podMonitor }}
{{- $namespaces := include "bitebyte-operator.namespaces" . | fromJsonArray }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "bitebyte-operator.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "bitebyte-operator.labels" . | nindent 4 }}
    {{- with $monitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "bitebyte-operator.selectorLabels" . | nindent 6 }}
  podMetricsEndpoints:
    - port: http
      path: /metrics
      interval: {{ $monitor.interval }}
      # The dashboards and alerts query these labels.
      relabelings:
        - targetLabel: job
          replacement: bitebyte-operator
        - sourceLabels: [__meta_kubernetes_pod_name]
          targetLabel: instance
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "bitebyte-operator.fullname" . }}-bars
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "bitebyte-operator.labels" . | nindent 4 }}
    {{- with $monitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: bitebyte
      app.kubernetes.io/component: node
  namespaceSelector:
    {{- if $namespaces }}
    matchNames: {{ $namespaces | toJson }}
    {{- else }}
    any: true
    {{- end }}
  # The limit is far above a member's normal sample count. It protects Prometheus from a cardinality
  # bug.
  sampleLimit: 20000
  podMetricsEndpoints:
    - port: metrics
      path: /metrics
      interval: {{ $monitor.interval }}
      relabelings:
        - targetLabel: job
          replacement: bitebyte
        - sourceLabels: [__meta_kubernetes_pod_name]
          targetLabel: instance
        - sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_instance]
          targetLabel: barcluster
{{- end }}
