# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A single host: its packages, files, services, kernel and network, and the file formats that configure it.

Some files do the job of a library or of another module: x509.py, openpgp.py, toml.py, dns.py and the apt code. Managed
hosts need only Python's standard library, so cryptography, gpg, dig and python3-apt are not available. And every
Ansible task is a round trip, so one module call does what would take a dozen tasks with ansible.builtin.
"""
