"""The Ingress, with annotations for common ingress controllers."""

from typing import Final

from bitebyte_operator.model.cluster import IngressSpec
from bitebyte_operator.resources.naming import Manifest, Naming, build_manifest

BODY_MIB_MAX: Final = 11
"""Just above the node's largest upload, a 10 MiB picture, so that a slightly larger file reaches
the node and gets a clear error message."""

STREAM_S_MAX: Final = 3600
"""The idle timeout. An event stream sends a heartbeat every ten seconds."""

CONTROLLER_ANNOTATIONS: Final = {
    # These allow uploads above 1 MiB and long-lived, unbuffered event streams. Each controller
    # ignores the others' annotations. Traefik, HAProxy, Cilium, Istio and AWS need none.
    # https://kubernetes.github.io/ingress-nginx/user-guide/nginx-configuration/annotations/
    "nginx.ingress.kubernetes.io/proxy-body-size": f"{BODY_MIB_MAX}m",
    "nginx.ingress.kubernetes.io/proxy-buffering": "off",
    "nginx.ingress.kubernetes.io/proxy-read-timeout": f"{STREAM_S_MAX}",
    "nginx.ingress.kubernetes.io/proxy-send-timeout": f"{STREAM_S_MAX}",
    # F5 NGINX:
    # https://docs.nginx.com/nginx-ingress-controller/configuration/ingress-resources/advanced-configuration-with-annotations/
    "nginx.org/client-max-body-size": f"{BODY_MIB_MAX}m",
    "nginx.org/proxy-buffering": "false",
    "nginx.org/proxy-read-timeout": f"{STREAM_S_MAX}s",
    "nginx.org/proxy-send-timeout": f"{STREAM_S_MAX}s",
    # Contour's default is 15 s: https://projectcontour.io/docs/main/config/annotations/
    "projectcontour.io/response-timeout": "infinity",
}


def build_ingress(naming: Naming, ingress: IngressSpec) -> Manifest:
    """Routes the site, API and event streams on one host. The user's annotations override ours."""
    metadata = naming.metadata(naming.name, "ingress")
    metadata["annotations"] = {**CONTROLLER_ANNOTATIONS, **ingress.annotations}
    service = naming.leader if ingress.backend == "Leader" else naming.read
    backend = {"service": {"name": service, "port": {"name": "http"}}}
    paths = [{"path": "/", "pathType": "Prefix", "backend": backend}]
    spec: Manifest = {"rules": [{"host": ingress.host, "http": {"paths": paths}}]}
    if ingress.class_name is not None:
        spec["ingressClassName"] = ingress.class_name
    if ingress.tls_secret_name is not None:
        spec["tls"] = [{"hosts": [ingress.host], "secretName": ingress.tls_secret_name}]
    return build_manifest("Ingress", metadata, spec=spec)
