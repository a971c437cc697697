"""Runs `make deploy`: validates the plan and asks for confirmation before it changes anything."""

import sys

from bitebyte_deploy.helm_releases import (
    cluster_name,
    dns_advice,
    plan_releases,
    wait_for_cluster,
    wait_for_operator,
)
from bitebyte_deploy.images import plan_images
from bitebyte_deploy.monitoring import Monitoring, plan_monitoring
from bitebyte_deploy.options import Options, parse_options
from bitebyte_deploy.sample_menu import (
    Administrator,
    find_administrator,
    is_requested,
    set_requested,
    stock,
)
from bitebyte_deploy.subprocesses import require
from bitebyte_deploy.target import find_target, load_command, node_architectures, storage_warning
from bitebyte_kubectl.kubectl import Failure, Kubectl
from bitebyte_operator.resources.naming import HTTP_PORT, Manifest


def deploy(options: Options) -> None:
    """Installs or upgrades both releases. It is idempotent. Raises Failure."""
    require("kubectl", "helm")
    target = find_target(options)
    images = plan_images(options, load_command(target, options))
    operator, release = plan_releases(target, options)
    release.check()
    operator.check()
    monitoring = plan_monitoring(target, options) if options.monitoring == "1" else None

    print(f"Context    {target.context} ({target.server}, Kubernetes {target.version})")
    print(f"Namespace  {options.namespace}")
    print(f"Images     {images.describe()}")
    for label, planned in (("Operator", operator), ("Cluster", release)):
        print(f"{label:<10} {'install' if planned.is_new else 'upgrade'} {planned.name}")
    if monitoring:
        print(f"Monitoring {monitoring.describe()}")
    if warning := storage_warning(target):
        print(f"Warning    {warning}")
    if not options.context:
        _confirm(target.context)

    print("\nPreparing the images ...", flush=True)
    images.provide(node_architectures(target))
    monitoring_failure = None
    if monitoring:
        # It comes first, because turning on tracing afterwards would restart every member.
        print("Deploying monitoring ...", flush=True)
        try:
            monitoring.install()
            operator, release = monitoring.connect(operator, release)
        except Failure as failure:
            print("  That failed; the reason follows at the end. Continuing without it.")
            monitoring_failure = failure
    print("Deploying the operator and its CRDs ...", flush=True)
    operator.apply()
    wait_for_operator(target.kubectl)
    print(f"Deploying {release.name} ...", flush=True)
    release.apply()
    name = cluster_name(release)
    if options.stock or release.is_new:
        set_requested(target.kubectl, name, is_requested=options.stock != "0")
    cluster = wait_for_cluster(target.kubectl, name)
    administrator = find_administrator(target.kubectl, cluster)
    if is_requested(cluster) and administrator and administrator.bar:
        print(f"Stocking {administrator.bar} ...", flush=True)
        print(f"  {stock(target.kubectl, cluster, administrator)}")
        set_requested(target.kubectl, name, is_requested=False)
    _print_address(target.kubectl, cluster)
    if administrator:
        _print_sign_in(target.kubectl, cluster, administrator)
    if monitoring:
        _finish_monitoring(monitoring, monitoring_failure)


def _finish_monitoring(monitoring: Monitoring, install_failure: Failure | None) -> None:
    try:
        if install_failure:
            raise install_failure
        print("\nWaiting for monitoring ...", flush=True)
        monitoring.wait()
    except Failure as failure:
        raise Failure(
            f"the bar is ready, but monitoring is not: {failure}\nFix that and run this command"
            " again. docs/installing/monitoring-stack.md lists what monitoring needs."
        ) from None
    monitoring.print_access()


def _confirm(context: str) -> None:
    try:
        reply = input(f"\nDeploy to {context}? [y/N] ")
    except EOFError:
        print()
        raise Failure(f"nothing was changed. In a script, confirm with CONTEXT={context}") from None
    if reply.strip().lower() not in {"y", "yes"}:
        raise Failure("cancelled; nothing was changed")


def _print_address(kubectl: Kubectl, cluster: Manifest) -> None:
    name, ingress = cluster["metadata"]["name"], cluster["spec"].get("ingress", {})
    print(f"\n{name} is ready.\n")
    if secret := ingress.get("tlsSecretName"):
        print(f"Address    https://{ingress['host']}")
        if secret == f"{name}-trial-tls":
            create = kubectl.line("create", "secret", "tls", f"{name}-tls")
            print(
                "           Browsers warn about its self-signed trial certificate. To replace it:"
            )
            print(f"           {create} --cert=tls.crt --key=tls.key")
            print(f"           then deploy again with ingress.tlsSecretName: {name}-tls in VALUES.")
    elif ingress:
        print(f"Address    http://{ingress['host']} (sign-in there needs ingress.tlsSecretName)")
    if ingress:
        print(f"DNS        {dns_advice(kubectl, name, ingress['host'])}")
    print(f"{'Or' if ingress else 'Address':<10} http://127.0.0.1:8080, while this command runs:")
    print(f"           {kubectl.line('port-forward', f'pod/{name}-0', f'8080:{HTTP_PORT}')}")


def _print_sign_in(kubectl: Kubectl, cluster: Manifest, administrator: Administrator) -> None:
    print(f"Email      {administrator.email}")
    host = cluster["spec"].get("ingress", {}).get("host")
    reset = kubectl.line(
        *("exec", f"{cluster['metadata']['name']}-0", "--container=node", "--"),
        *("bitebyte", "account", "reset", administrator.email),
        f"--site-url={f'https://{host}' if host else 'http://127.0.0.1:8080'}",
    )
    if administrator.is_older_than_secret:
        print("Password   The one that you had before. If it is lost, this prints a reset link:")
        print(f"           {reset}")
        return
    # Redirected output usually ends up in a log.
    if sys.stdout.isatty():
        print(f"Password   {administrator.password} (initial)")
    else:
        secret = f"secret/{administrator.secret_name}"
        read = kubectl.line("get", secret, "--output=jsonpath={.data.password}")
        print(f"Password   {read} | base64 --decode")
    print(f"Reset      {reset}")


if __name__ == "__main__":
    try:
        deploy(parse_options(sys.argv[1:]))
    except Failure as failure:
        sys.stdout.flush()
        sys.exit(f"error: {failure}")
    except KeyboardInterrupt:
        sys.exit("\nInterrupted. Run the command again to continue.")
