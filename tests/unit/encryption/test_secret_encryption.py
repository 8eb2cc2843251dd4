# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
import base64

import pytest
import yaml
from ansible_collections.quorum.kubernetes.plugins.module_utils._encryption.secret_encryption import (
    Config,
    new_key,
    parse,
)

KEY = base64.b64encode(bytes(32)).decode()


@pytest.mark.parametrize(("encrypts", "order"), [(True, ["secretbox", "identity"]), (False, ["identity", "secretbox"])])
def test_both_providers_can_always_read(encrypts, order):
    config = Config(KEY, encrypts)
    assert [name for one in yaml.safe_load(config.text)["resources"][0]["providers"] for name in one] == order
    assert parse(config.text) == config


def test_the_name_of_a_key_never_changes():
    """It is part of every stored Secret."""
    assert Config(KEY, True).key_name == "key-51643eac9777"


def test_an_edited_file_is_not_recognized_unless_only_comments_differ():
    config = Config(KEY, True)
    assert parse(config.text.replace("[secrets]", "[secrets, configmaps]")) is None
    assert parse(config.text.replace("# Managed", "# Written")) == config


def test_keys_have_32_random_bytes():
    assert len(base64.b64decode(new_key())) == 32
    assert new_key() != new_key()
