#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: container_images
short_description: Pre-pull container images in parallel
description:
  - Pulls missing images in parallel, with crictl.
  - This is faster than kubeadm, which pulls them one by one during init, join or upgrade.
  - On an existing node, flushes the image data in small batches, so that the writes do not stall etcd on the same disk.
author: quorum.kubernetes contributors (@quorum-kubernetes)
options:
  images:
    description: Fully qualified image names with a tag or a digest.
    type: list
    elements: str
    required: true
  parallel:
    description: Number of concurrent pulls.
    type: int
    default: 3
  attempts:
    description: Number of attempts for each image.
    type: int
    default: 3
  timeout:
    description: Timeout of one pull, in seconds.
    type: int
    default: 600
  cri_socket:
    description: Socket of the container runtime.
    type: str
    default: unix:///run/containerd/containerd.sock
attributes:
  check_mode:
    support: full
    description: Reports what would be pulled. If no container runtime is running, all images are reported.
  diff_mode:
    support: none
    description: RV(pulled) lists the images.
"""

EXAMPLES = r"""
- name: Pull the images of a worker
  quorum.kubernetes.container_images:
    images:
      - registry.k8s.io/kube-proxy:v1.37.1
      - registry.k8s.io/pause:3.10.2
"""

RETURN = r"""
pulled:
  description: Images that were pulled, or would be in check mode.
  returned: always
  type: list
  elements: str
  sample: ["registry.k8s.io/pause:3.10.2"]
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._core.module import Result, finish
from ..module_utils._core.runner import SubprocessRunner
from ..module_utils._host import options
from ..module_utils._runtime.pulls import pull_missing


def main() -> None:
    module = AnsibleModule(argument_spec=options.IMAGES, supports_check_mode=True)

    def pull() -> Result:
        pulled = pull_missing(SubprocessRunner(), module.params, module.check_mode)
        return {"changed": bool(pulled), "pulled": pulled}

    finish(module, pull)


if __name__ == "__main__":
    main()
