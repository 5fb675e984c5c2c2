"""Copies the output of `docker save` to a registry on this host, and compresses its layers on the way.

Usage: publish_image.py ARCHIVE PORT REPOSITORY TAG
"""

import gzip
import hashlib
import json
import sys
import tarfile
from urllib.request import Request, urlopen

archive, port, repository, tag = sys.argv[1:]
api = f"http://127.0.0.1:{port}/v2/{repository}"
OCI = "application/vnd.oci.image"


def put(url: str, content: bytes, media_type: str) -> None:
    urlopen(Request(url, content, {"Content-Type": media_type}, method="PUT")).close()


def upload(content: bytes, media_type: str) -> dict[str, object]:
    digest = "sha256:" + hashlib.sha256(content).hexdigest()
    with urlopen(Request(f"{api}/blobs/uploads/", method="POST")) as begun:
        put(f"{begun.headers['Location']}&digest={digest}", content, "application/octet-stream")
    return {"mediaType": media_type, "digest": digest, "size": len(content)}


def read(name: str) -> bytes:
    with tarfile.open(archive) as tar:
        file = tar.extractfile(name)
        assert file, name
        return file.read()


image = json.loads(read("manifest.json"))[0]
manifest = {
    "schemaVersion": 2,
    "mediaType": f"{OCI}.manifest.v1+json",
    "config": upload(read(image["Config"]), f"{OCI}.config.v1+json"),
    "layers": [upload(gzip.compress(read(layer), 1), f"{OCI}.layer.v1.tar+gzip") for layer in image["Layers"]],
}
put(f"{api}/manifests/{tag}", json.dumps(manifest).encode(), f"{OCI}.manifest.v1+json")
