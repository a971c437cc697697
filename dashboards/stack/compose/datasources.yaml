apiVersion: 1
datasources:
  - name: Prometheus
    type: prometheus
    uid: prometheus
    access: proxy
    url: http://prometheus:9090
    isDefault: true
    jsonData:
      exemplarTraceIdDestinations:
        # A link to the data source would be a TraceQL query, which Jaeger's ignores.
        - {name: trace_id, url: "http://127.0.0.1:16686/trace/$${__value.raw}"}
  - name: Jaeger
    type: jaeger
    uid: jaeger
    access: proxy
    url: http://jaeger:16686
