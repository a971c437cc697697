"""Adds the Prometheus Operator, Prometheus, Alertmanager and an OpenTelemetry Collector."""

from bitebyte_cluster.commands import run
from bitebyte_cluster.debian import install_alertmanager
from bitebyte_cluster.install import install_programs, module_directory
from bitebyte_cluster.lifecycle import apply_addons, kubectl, place_program, wait_for_deployment
from bitebyte_cluster.paths import Paths

NAMESPACE = "monitoring"
_OPERATOR_MODULE = "github.com/prometheus-operator/prometheus-operator"


def add_monitoring(paths: Paths, alertmanager_config: str) -> None:
    """Starts every component except Prometheus. The first call on a host takes several minutes,
    because it compiles two programs."""
    programs = install_programs(paths, ["otelcol", "prometheus", "prometheus-operator"])
    programs["prometheus-alertmanager"] = install_alertmanager()
    for name, program in programs.items():
        place_program(program.resolve(), paths.bin / name)
    examples = (
        module_directory(paths, _OPERATOR_MODULE, pinned_by="prometheus-operator") / "example"
    )
    published = [
        examples / "prometheus-operator-crd" / f"monitoring.coreos.com_{plural}.yaml"
        for plural in (
            "podmonitors",
            "probes",
            "prometheuses",
            "prometheusrules",
            "servicemonitors",
        )
    ]
    published.append(examples / "rbac/prometheus-operator/prometheus-operator-cluster-role.yaml")
    run(*kubectl(paths), "apply", "--server-side", *(f"--filename={one}" for one in published))
    run(*kubectl(paths), "wait", "--for=condition=Established", "crd", "--all")
    (paths.bin / "alertmanager.yaml").write_text(alertmanager_config)
    apply_addons(paths, ["monitoring"])


def start_prometheus(paths: Paths) -> None:
    """Starts Prometheus with the configuration that the Prometheus Operator has generated so
    far, and waits until all four components run."""
    run(*kubectl(paths), "-n", NAMESPACE, "scale", "deployment", "prometheus", "--replicas=1")
    for name in ("collector", "alertmanager", "prometheus"):
        wait_for_deployment(paths, NAMESPACE, name)
