"""Runs and reads the pod that asks a new node image for its release."""

from collections.abc import Callable, Sequence
from typing import Final

import msgspec

from bitebyte_operator import parsing
from bitebyte_operator.kube import Kube, KubeRefused
from bitebyte_operator.model.cluster import BarCluster
from bitebyte_operator.model.observed import Pod
from bitebyte_operator.model.releases import CheckRun, Images, Release, ReleaseCheck
from bitebyte_operator.pod_rejections import rejection_of
from bitebyte_operator.resources.naming import Manifest, Naming
from bitebyte_operator.resources.release_check import (
    CHECK_APP,
    CONTAINER,
    build_release_check,
    check_name,
)
from bitebyte_operator.timestamps import to_seconds

RETRY_S: Final = 15.0
"""The pause after a rejection. No watch reports that a quota or a policy has changed."""

_PULL_FAILURES: Final = frozenset(
    {"ErrImageNeverPull", "ErrImagePull", "ImagePullBackOff", "InvalidImageName"}
)


class ReleaseChecks:
    """Checks the images of one BarCluster."""

    def __init__(self, kube: Kube, monotonic: Callable[[], float]) -> None:
        self._kube = kube
        self._monotonic = monotonic
        self.held_images: Images | None = None
        """As of the last observation."""
        self._may_have_run = True
        """Whether to look for a check. At first, an earlier operator process may have left one."""
        self._rejection = ""
        self._rejected_generation = 0
        self._retry_at_s = 0.0

    async def observe(
        self, cluster: BarCluster, stateful_set: Manifest | None, pods: Sequence[Pod]
    ) -> ReleaseCheck:
        accepted = cluster.accepted_images or _running_images(cluster, stateful_set, pods)
        is_new = accepted is not None and accepted.node != cluster.spec.image
        # Until the cluster has formed, there is no data to protect and no order to interrupt.
        self.held_images = accepted if is_new and cluster.is_initialized else None
        if self.held_images is None and not self._may_have_run:
            return ReleaseCheck()
        selector = f"app.kubernetes.io/name={CHECK_APP}"
        found = await self._kube.list("StatefulSet", cluster.namespace, selector=selector)
        own = next(filter(Naming(cluster).owns, found), None)
        self._may_have_run = own is not None or self.held_images is not None
        if own is not None or self._rejected_generation != cluster.generation:
            self._rejection, self._retry_at_s = "", 0.0
        if own is not None:
            return await self._observe_run(cluster, own)
        may_start = self._monotonic() >= self._retry_at_s
        return ReleaseCheck(
            held_images=self.held_images, rejection=self._rejection, may_start=may_start
        )

    async def _observe_run(self, cluster: BarCluster, check: Manifest) -> ReleaseCheck:
        metadata, rejection = check["metadata"], ""
        pod_name = f"{metadata['name']}-0"
        # The operator may list pods, but not get them.
        pods = await self._kube.list("Pod", cluster.namespace, fields=f"metadata.name={pod_name}")
        run = read_run(check, pods[0].get("status", {}) if pods else {}, cluster)
        if not pods and not run.is_outdated:
            events = await self._kube.list(
                "Event", cluster.namespace, fields=f"regarding.uid={metadata['uid']}"
            )
            rejection = rejection_of(pod_name, events)
        return ReleaseCheck(held_images=self.held_images, run=run, rejection=rejection)

    async def start(self, cluster: BarCluster) -> None:
        """The next observation reports a rejection."""
        try:
            await self._kube.create(build_release_check(cluster))
        except KubeRefused as error:
            self._rejection = str(error).rpartition("is forbidden: ")[2]
            self._rejected_generation = cluster.generation
            self._retry_at_s = self._monotonic() + RETRY_S

    def with_accepted_images(self, cluster: BarCluster) -> BarCluster:
        """Returns the cluster with the images that its members may run, so that even a StatefulSet
        that has to be created again does not get any others."""
        held = self.held_images
        if held is None:
            return cluster
        postgres = msgspec.structs.replace(cluster.spec.postgres, image=held.postgres)
        spec = msgspec.structs.replace(cluster.spec, image=held.node, postgres=postgres)
        return msgspec.structs.replace(cluster, spec=spec)


def _running_images(
    cluster: BarCluster, stateful_set: Manifest | None, pods: Sequence[Pod]
) -> Images | None:
    """Returns the images of a cluster whose status names none, as that of release 9 does not. A pod
    counts before the template, because the earlier operator may have begun an unchecked rollout."""
    if stateful_set is None or not Naming(cluster).owns(stateful_set):
        return None
    revision = parsing.read_stateful_set(stateful_set).update_revision
    for pod in pods:
        if pod.revision != revision and pod.image != cluster.spec.image:
            return Images(node=pod.image, postgres=pod.postgres_image)
    containers = parsing.containers_of(stateful_set["spec"]["template"])
    if not containers.keys() >= {"node", "postgres"}:
        return None
    return Images(node=containers["node"]["image"], postgres=containers["postgres"]["image"])


def read_run(check: Manifest, pod_status: Manifest, cluster: BarCluster) -> CheckRun:
    metadata = check["metadata"]
    is_current = metadata["name"] == check_name(cluster)
    containers = {
        one["name"]: one
        for kind in ("initContainerStatuses", "containerStatuses")
        for one in pod_status.get(kind, ())
    }
    asking = containers.get(CONTAINER, {})
    release = _read_answer(asking, cluster.spec.images)
    has_started = "running" in containers.get("postgres", {}).get("state", {})
    reason, message, waiting = parsing.first_wait(pod_status)
    problem = ""
    if reason in _PULL_FAILURES:
        problem = f"the image {waiting.get('image', '')} cannot be pulled"
    elif release is None and (has_started or asking.get("restartCount")):
        problem = "the image did not report a BiteByte release"
    elif reason not in ("", "Unschedulable"):
        problem = f"its {waiting['name']} container is waiting ({reason})"
    return CheckRun(
        name=metadata["name"],
        uid=metadata["uid"],
        resource_version=metadata["resourceVersion"],
        created_s=to_seconds(metadata["creationTimestamp"]),
        is_outdated=not is_current,
        scheduling_problem=message if reason == "Unschedulable" else "",
        problem=problem,
        release=release if is_current and has_started else None,
    )


def _read_answer(container: Manifest, images: Images) -> Release | None:
    message = container.get("state", {}).get("terminated", {}).get("message", "")
    try:
        answer = msgspec.json.decode(message, type=Manifest)
        return msgspec.convert(answer | {"images": images}, Release)
    except msgspec.DecodeError:
        return None
