# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An nginx image, built on demand: kubespray's workers reach the API servers through it."""

from lab import images, rootfs
from lab.cache import locked
from lab.debian import architecture
from lab.oci import Registry
from lab.servers import REGISTRY

_REPOSITORY, _TAG = "library/nginx", "bookworm"
IMAGE = f"docker.io/{_REPOSITORY}:{_TAG}"
# The official image has the stream module built in.
_COMMAND = ["nginx", "-g", "load_module /usr/lib/nginx/modules/ngx_stream_module.so; daemon off;"]


def publish() -> None:
    """Add the image to the running mirror."""
    recipe = images.Recipe(_REPOSITORY, _TAG, {}, {"Cmd": _COMMAND, "StopSignal": "SIGQUIT"}, base=rootfs.nginx_base)
    with locked("mirror"):
        images.publish([recipe], Registry("127.0.0.1", REGISTRY.port()), architecture())
