import pytest
from ansible_collections.quorum.kubernetes.plugins.module_utils._core.quantities import mib


@pytest.mark.parametrize(
    ("written", "size"),
    [("500Mi", 500), ("2Gi", 2048), ("1.5Gi", 1536), (3145728, 3), ("512Ki", 0.5), ("1k", 1000 / 2**20)],
)
def test_quantities_are_converted_to_mib(written, size):
    assert mib(written) == size


@pytest.mark.parametrize("written", [None, "", "much", "10%", "1 Gi", "1K", "-1Gi"])
def test_invalid_quantity_is_zero(written):
    assert mib(written) == 0
