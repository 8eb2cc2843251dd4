# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The Linux distribution: packages, repositories, signing keys and updates, with apt and dnf.

Hosts may have neither python3-apt nor gpg, and one module call replaces a dozen ansible.builtin tasks.
"""
