from decimal import Decimal

import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.quantities import mib, value


@pytest.mark.parametrize(
    ("written", "size"),
    [("500Mi", 500), ("2Gi", 2048), ("1.5Gi", 1536), (3145728, 3), ("512Ki", 0.5), ("1k", 1000 / 2**20)],
)
def test_quantities_are_converted_to_mib(written, size):
    assert mib(written) == size


@pytest.mark.parametrize(
    "written", [None, "", "much", "10%", "1 Gi", "1K", "-1Gi", "1e", "1e3Mi", "1ki", ".", "1e9999999"]
)
def test_invalid_quantity_is_zero(written):
    assert mib(written) == 0
    assert not value(written)


@pytest.mark.parametrize(
    ("written", "amount"),
    [
        *(("8e9", 8 * 10**9), ("12E+2", 1200), ("5e-1", "0.5"), (8e9, 8 * 10**9)),
        *(("1P", 10**15), ("1Pi", 2**50), ("1E", 10**18), ("1Ei", 2**60)),
        *(("1.5m", "0.0015"), ("250u", "0.00025"), ("5n", "5e-9"), (".5Ki", 512), ("+2.", 2)),
    ],
)
def test_every_notation_of_kubernetes_is_parsed(written, amount):
    assert value(written) == Decimal(amount)
    assert mib(written) == float(amount) / 2**20
