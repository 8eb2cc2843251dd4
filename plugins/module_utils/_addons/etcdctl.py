# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""The wrapper that gives etcdctl the endpoints and certificates of its host."""

from __future__ import annotations

from .._core.paths import API_SERVER_MANIFEST, EXTERNAL_ETCD, PKI
from .._etcd.options import LOCAL_ENDPOINT

MEMBER_BINARY = "/usr/local/bin/etcdctl"
"""The binary that is installed with external etcd."""


def wrapper(binary: str) -> str:
    """The script. It finds its settings each time it runs, so it follows changes to the members and certificates."""
    return f"""\
#!/bin/sh
# Ansible managed (quorum.kubernetes)
api_server() {{ sed -n "s/^ *- --etcd-$1=//p" {API_SERVER_MANIFEST} 2>/dev/null | tail -n 1; }}

servers={LOCAL_ENDPOINT}
if [ -e {EXTERNAL_ETCD}/etcd.env ]; then
    ca={EXTERNAL_ETCD}/pki/ca.crt cert={EXTERNAL_ETCD}/pki/client.crt key={EXTERNAL_ETCD}/pki/client.key
elif [ -n "$(api_server servers)" ]; then
    servers=$(api_server servers) ca=$(api_server cafile) cert=$(api_server certfile) key=$(api_server keyfile)
else
    ca={PKI}/etcd/ca.crt cert={PKI}/etcd/healthcheck-client.crt key={PKI}/etcd/healthcheck-client.key
fi
export ETCDCTL_ENDPOINTS="${{ETCDCTL_ENDPOINTS:-$servers}}" ETCDCTL_CACERT="${{ETCDCTL_CACERT:-$ca}}"
export ETCDCTL_CERT="${{ETCDCTL_CERT:-$cert}}" ETCDCTL_KEY="${{ETCDCTL_KEY:-$key}}"

# etcdctl refuses a setting that is both a flag and a variable.
for argument; do
    case ${{argument%%=*}} in
    --) break ;;
    --endpoints) unset ETCDCTL_ENDPOINTS ;;
    --cacert) unset ETCDCTL_CACERT ;;
    --cert) unset ETCDCTL_CERT ;;
    --key) unset ETCDCTL_KEY ;;
    esac
done
exec {binary} "$@"
"""
