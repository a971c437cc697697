# Replaces the data source of kube-prometheus-stack, which can link an exemplar only to another data
# source. Grafana sends such a link as a TraceQL query, which its Jaeger data source ignores.
apiVersion: v1
kind: ConfigMap
metadata:
  name: bitebyte-prometheus-datasource
  labels: {grafana_datasource: "1"}
data:
  bitebyte-prometheus.yaml: |
    apiVersion: 1
    datasources:
      - name: Prometheus
        type: prometheus
        uid: prometheus
        access: proxy
        url: http://prometheus-operated:9090
        isDefault: true
        jsonData:
          timeInterval: 30s
          exemplarTraceIdDestinations:
            - {name: trace_id, url: "http://127.0.0.1:16686/trace/$${__value.raw}"}
