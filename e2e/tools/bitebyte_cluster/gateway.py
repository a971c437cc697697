"""Adds the Gateway API and cert-manager to a running cluster of the `ingress` level."""

from bitebyte_cluster.commands import run
from bitebyte_cluster.install import install_programs, module_directory
from bitebyte_cluster.lifecycle import apply_addons, kubectl, place_program, wait_for_deployment
from bitebyte_cluster.paths import Paths

_CRD_FOLDERS = {
    "sigs.k8s.io/gateway-api": "config/crd/standard",
    "github.com/cert-manager/cert-manager": "deploy/crds",
}
"""The folder that contains the CRDs in each Go module."""


def add_gateway_api_and_cert_manager(paths: Paths) -> None:
    """Installs both and waits until they run. The first call on a host takes several minutes,
    because it compiles cert-manager."""
    for name, program in install_programs(paths, ["cert-manager"]).items():
        place_program(program, paths.bin / name)
    for module, folder in _CRD_FOLDERS.items():
        crds = module_directory(paths, module, pinned_by="cert-manager") / folder
        run(*kubectl(paths), "apply", "--server-side", "-f", crds)
    run(*kubectl(paths), "wait", "--for=condition=Established", "crd", "--all")
    # Use a separate field manager, so that this only adds fields to Traefik's Deployment.
    apply_addons(paths, ["gateway-api", "cert-manager"], manager="gateway")
    wait_for_deployment(paths, "ingress", "traefik")
    wait_for_deployment(paths, "cert-manager", "cert-manager")
