#!/usr/bin/python
# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Pull images before they are needed."""

from __future__ import annotations

DOCUMENTATION = r"""
module: container_images
short_description: Pull the images that a host will need, several at a time
version_added: 0.1.0
description:
  - Pulls missing images in parallel, with crictl.
  - kubeadm would pull them one by one while the cluster waits.
  - A living node writes them to its disk in small portions, so that an etcd on the same storage does not wait.
author: quorum.kubernetes contributors (@quorum-kubernetes)
options:
  images:
    description: Full references with a tag or a digest.
    type: list
    elements: str
    required: true
  parallel:
    description: How many images are pulled at the same time.
    type: int
    default: 3
  attempts:
    description: How often a pull is tried.
    type: int
    default: 3
  timeout:
    description: Seconds that one pull may take.
    type: int
    default: 600
  cri_socket:
    description: Socket of the container runtime.
    type: str
    default: unix:///run/containerd/containerd.sock
attributes:
  check_mode:
    support: full
    description: Says what would be pulled. Without a container runtime that is every image.
  diff_mode:
    support: none
    description: RV(pulled) lists the images.
"""

EXAMPLES = r"""
- name: Fetch the images of a worker
  quorum.kubernetes.container_images:
    images:
      - registry.k8s.io/kube-proxy:v1.37.1
      - registry.k8s.io/pause:3.10.2
"""

RETURN = r"""
pulled:
  description: References that were pulled, or would be.
  returned: always
  type: list
  elements: str
  sample: ["registry.k8s.io/pause:3.10.2"]
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.core.errors import QuorumError
from ..module_utils.core.runner import SubprocessRunner
from ..module_utils.host import options
from ..module_utils.host.pulls import pull_missing


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=options.IMAGES, supports_check_mode=True)
    try:
        pulled = pull_missing(SubprocessRunner(), module.params, module.check_mode)
    except QuorumError as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=bool(pulled), pulled=pulled)


if __name__ == "__main__":
    main()
