"""The values for kube-prometheus-stack that `make deploy MONITORING=1` uses."""

import yaml

from bitebyte_monitoring.rules import Json


def stack_values(alertmanager_yaml: str) -> Json:
    """Takes the routes from our example configuration. `make deploy` adds the receivers."""
    example = yaml.safe_load(alertmanager_yaml)
    jaeger = {
        "name": "Jaeger",
        "type": "jaeger",
        "uid": "jaeger",
        "access": "proxy",
        "url": "http://jaeger:16686",
    }
    return {
        # Monitoring Kubernetes itself needs host access, and raises false alerts on a laptop.
        "defaultRules": {"create": False},
        "kubernetesServiceMonitors": {"enabled": False},
        "kubeStateMetrics": {"enabled": False},
        "nodeExporter": {"enabled": False},
        # This Service is created in kube-system, where it would remain after `helm uninstall`.
        "prometheusOperator": {"kubeletService": {"enabled": False}},
        "prometheus": {"prometheusSpec": {"enableFeatures": ["exemplar-storage"]}},
        "grafana": {
            # Otherwise Grafana updates its bundled plugins at startup, and loses any whose update
            # fails: https://github.com/grafana/grafana/issues/132528
            "grafana.ini": {"plugins": {"preinstall_auto_update": False}},
            "defaultDashboardsEnabled": False,
            "additionalDataSources": [jaeger],
            # prometheus-datasource.yaml takes its place.
            "sidecar": {"datasources": {"defaultDatasourceEnabled": False}},
        },
        "alertmanager": {"config": {key: example[key] for key in ("route", "inhibit_rules")}},
    }
