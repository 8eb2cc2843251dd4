"""The ports of the etcd members that tests start."""

from tests.etcd.cluster import free_port


def test_no_port_is_handed_out_twice():
    ports = [free_port() for _ in range(1000)]
    assert len(set(ports)) == len(ports)
