"""A fake volume provisioner for claims that name a storage class, on a real API server."""

from typing import Any

from bitebyte_e2e.apiserver.api_server import ApiServer

VOLUMES = "/api/v1/persistentvolumes"
_MERGE = "application/merge-patch+json"


def provision_volume(api: ApiServer, path: str, claim: dict[str, Any]) -> None:
    """Binds the claim at `path` to a volume of the size that it currently requests."""
    metadata, spec = claim["metadata"], claim["spec"]
    wanted = spec["resources"]["requests"]
    if "storageClassName" not in spec or claim["status"].get("capacity") == wanted:
        return
    name = f"pvc-{metadata['uid']}"
    volume = {
        "storageClassName": spec["storageClassName"],
        "accessModes": spec["accessModes"],
        "capacity": wanted,
        "persistentVolumeReclaimPolicy": "Delete",
        "csi": {"driver": "played", "volumeHandle": name},
        "claimRef": {key: metadata[key] for key in ("namespace", "name", "uid")},
    }
    manifest = {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": name}}
    api.apply(f"{VOLUMES}/{name}", manifest | {"spec": volume})
    api.call("PATCH", path, {"spec": {"volumeName": name}}, content_type=_MERGE)
    bound = {"status": {"phase": "Bound", "capacity": wanted}}
    api.call("PATCH", f"{path}/status", bound, content_type=_MERGE)
