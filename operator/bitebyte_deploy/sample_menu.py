"""Gives the administrator's bar the demo's menu and stock, unless it is already in use."""

import base64
import contextlib
import re
import shlex
import subprocess
import threading
import time
from collections.abc import Generator
from dataclasses import dataclass, field
from typing import Final

from bitebyte.demo.api_client import PublicApi
from bitebyte.demo.bar_loader import has_ingredients, stock_bar
from bitebyte.demo.errors import DemoError
from bitebyte.service.bars.slugs import spell_slug
from bitebyte_kubectl.kubectl import Failure, Kubectl
from bitebyte_operator.administrator import GENERATE_PASSWORD
from bitebyte_operator.resources.naming import APP, HTTP_PORT, Manifest

UNFINISHED: Final = "bitebyte.io/stocking"
"""Annotates the BarCluster while stocking is in progress, so that a later run can finish it."""
REQUESTED: Final = "bitebyte.io/sample-menu"
"""Annotates the BarCluster from the run that asks for the sample menu until one has handled it."""
DEADLINE_S: Final = 60.0
"""The timeout for each response, and for the leader to create the bar once the cluster is ready."""


@dataclass(frozen=True)
class Administrator:
    """The account and the bar that a cluster creates on its first start."""

    secret_name: str
    email: str
    password: str = field(repr=False)
    bar: str
    is_older_than_secret: bool = False
    """Whether the site's data predates the Secret, so that the Secret's password does not apply."""


def find_administrator(kubectl: Kubectl, cluster: Manifest) -> Administrator | None:
    """Reads the administrator from the cluster's Secret. Returns None if there is no such
    Secret."""
    name = cluster["spec"].get("administratorSecretName")
    secret = kubectl.get("secret", name) if name else None
    if secret is None:
        return None
    email, password, bar = (
        base64.b64decode(secret["data"].get(key, "")).decode().strip()
        for key in ("email", "password", "bar")
    )
    return Administrator(name, email, password, bar, _has_older_data(kubectl, cluster, secret))


def _has_older_data(kubectl: Kubectl, cluster: Manifest, secret: Manifest) -> bool:
    """Applies the rule of the chart's notes. A password that the user chose may well be the old
    one."""
    spec, name = cluster["spec"], cluster["metadata"]["name"]
    if GENERATE_PASSWORD not in secret["metadata"].get("annotations", {}):
        return False
    if spec.get("bootstrap", {}).get("recovery") or spec.get("backup", {}).get("restore"):
        return True
    selector = f"app.kubernetes.io/name={APP},app.kubernetes.io/instance={name}"
    return any(
        claim["metadata"]["creationTimestamp"] < secret["metadata"]["creationTimestamp"]
        for claim in kubectl.list("persistentvolumeclaims", selector)
    )


def set_requested(kubectl: Kubectl, name: str, *, is_requested: bool) -> None:
    """Stores whether the sample menu is still to be added, in case this run is interrupted."""
    changes = [f"{REQUESTED}=true"] if is_requested else [f"{REQUESTED}-", f"{UNFINISHED}-"]
    kubectl.run("annotate", "--overwrite", f"barcluster/{name}", *changes)


def is_requested(cluster: Manifest) -> bool:
    return not {REQUESTED, UNFINISHED}.isdisjoint(cluster["metadata"].get("annotations", {}))


def stock(kubectl: Kubectl, cluster: Manifest, owner: Administrator) -> str:
    """Adds the sample menu and stock, and returns a summary message. Raises Failure."""
    if owner.is_older_than_secret:
        return "Skipped: the site has data from an earlier install or a backup."
    with _forwarded(kubectl, f"{cluster['metadata']['name']}-0") as url:
        api = PublicApi([url], deadline_s=DEADLINE_S, stopping=threading.Event())
        try:
            return _stock(api, kubectl, cluster["metadata"], owner)
        except DemoError as error:
            raise Failure(
                f"the cluster is ready, but the sample menu is incomplete: {error}."
                " Run the command again, or skip the menu with STOCK=0"
            ) from None


def _stock(api: PublicApi, kubectl: Kubectl, metadata: Manifest, owner: Administrator) -> str:
    slug, deadline = spell_slug(owner.bar), time.monotonic() + DEADLINE_S
    while (bar := api.request("GET", f"/bars/{slug}")).status == 404:
        if time.monotonic() > deadline:
            raise DemoError(f"the site has no bar named {owner.bar}")
        threading.Event().wait(0.5)
    credentials = {"email": owner.email, "password": owner.password}
    token = api.request("POST", "/session", json=credentials).field("token")
    if not isinstance(token, str):
        return "Skipped: the initial password no longer signs in. Use your current credentials."
    api.token = token
    try:
        if has_ingredients(api, slug) and UNFINISHED not in metadata.get("annotations", {}):
            return "Skipped: the bar already has a menu or stock."
        annotate = ("annotate", "--overwrite", f"barcluster/{metadata['name']}")
        kubectl.run(*annotate, f"{UNFINISHED}=true")
        stock_bar(api, slug, currency=str(bar.field("currency")))
    finally:
        api.request("DELETE", "/session")
    return "Added the sample menu and stock. Check its allergens before you serve real guests."


@contextlib.contextmanager
def _forwarded(kubectl: Kubectl, pod: str) -> Generator[str]:
    """Forwards a local port to the pod and yields its URL, so that no ingress or DNS is needed."""
    line = kubectl.line("port-forward", "--address=127.0.0.1", f"pod/{pod}", f":{HTTP_PORT}")
    with subprocess.Popen(shlex.split(line), stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout is not None
        try:
            address = re.search(r"127\.0\.0\.1:\d+", process.stdout.readline())
            if address is None:
                raise Failure(f"{line} failed; its output is above")
            # kubectl prints a line for each connection, and would block on a full pipe.
            threading.Thread(target=process.stdout.read, daemon=True).start()
            yield f"http://{address[0]}"
        finally:
            process.terminate()
