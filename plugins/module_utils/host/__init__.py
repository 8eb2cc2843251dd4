# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A single host: its packages, files, services, kernel and network, and the file formats that configure it.

x509.py, openpgp.py, toml.py, dns.py and the package code reimplement parts of existing tools, because hosts may
have only Python's standard library (no cryptography, gpg, dig or python3-apt). This also saves SSH round trips: one
module call replaces a dozen ansible.builtin tasks.
"""
