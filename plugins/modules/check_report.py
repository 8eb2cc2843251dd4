# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

# Documentation only: the action plugin of the same name runs on the controller.

from __future__ import annotations

DOCUMENTATION = r"""
module: check_report
short_description: Report the problems of a cluster and their root causes (internal)
author: quorum.kubernetes contributors (@quorum-kubernetes)
description:
  - Evaluates the results of M(quorum.kubernetes.check_info) from all hosts, registered as C(__check_info), and prints
    each root cause with its effects.
  - Fails if there is an error. Connects to no host and changes nothing.
extends_documentation_fragment:
  - quorum.kubernetes.on_controller
options:
  accept:
    description: Names of conditions whose faults are accepted and not reported.
    type: list
    elements: str
    default: []
  strict:
    description: Whether to fail on warnings too.
    type: bool
    default: false
  json:
    description: File on the controller to which the report is written as JSON. If empty, no file is written.
    type: path
    default: ''
  html:
    description: File on the controller to which the report is written as HTML. If empty, no file is written.
    type: path
    default: ''
  metrics:
    description: File on the controller to which the conditions are written in Prometheus' text format, unless empty.
    type: path
    default: ''
  support_bundle:
    description: >-
      File on the controller to which a tar.gz archive for a bug report is written, unless empty. It has the hosts' logs
      if M(quorum.kubernetes.check_info) got this option too.
    type: path
    default: ''
"""

EXAMPLES = r"""
# Not part of the stable interface.
"""

# Returns:
# - older: whether a node runs an older Kubernetes version than the one passed to check_info.
# - report: the JSON report, which docs/check.md describes.
