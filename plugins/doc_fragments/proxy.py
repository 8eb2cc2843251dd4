# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The option of the modules that download files."""


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  proxy:
    description: Proxy settings for downloads, with the keys C(http_proxy), C(https_proxy) and C(no_proxy).
    type: dict
    default: {}
"""
