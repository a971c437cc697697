from typing import Any

import msgspec


class ObjectVersion(msgspec.Struct, frozen=True):
    """One version of a Kubernetes object. A write that names it fails if the object has changed."""

    name: str
    uid: str
    resource_version: str

    @staticmethod
    def of(manifest: dict[str, Any]) -> ObjectVersion:
        metadata = manifest["metadata"]
        return ObjectVersion(metadata["name"], metadata["uid"], metadata["resourceVersion"])

    @property
    def preconditions(self) -> dict[str, Any]:
        return {"uid": self.uid, "resourceVersion": self.resource_version}
