# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Describes and checks a cluster for adopt.yml. A plain kubeadm cluster is the case that needs no conversion."""
