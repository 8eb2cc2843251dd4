# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
DOCUMENTATION = r"""
name: control_plane_files
short_description: Read control plane files from the controller (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Turns entries of C(kube_control_plane_files) into the option C(files) of M(quorum.kubernetes.kubeadm_config).
  - Reads each C(src), which may be encrypted with ansible-vault, and fills in the defaults.
options:
  _terms:
    description: The entries, each with C(path), C(content) or C(src), and optionally C(mode) and C(secret).
    type: list
    elements: dict
    required: true
"""

# Returns the files, each with `path`, `content`, `mode` and `secret`.

from ansible.errors import AnsibleLookupError
from ansible.plugins.lookup import LookupBase

from ..module_utils._kubeadm.control_plane_files import File
from ..plugin_utils._plan import control_plane
from ..plugin_utils._sources import file_sources


class LookupModule(LookupBase):
    def run(self, terms: list[dict[str, object]], variables: object = None, **_options: object) -> list[File]:
        sources = file_sources.read([list(terms)], self._loader)
        for source in sources.values():
            if source.problem:
                raise AnsibleLookupError(f"E0750 the src of a control plane file {source.problem}")
        return [control_plane.user_file(entry, sources) for entry in terms]
