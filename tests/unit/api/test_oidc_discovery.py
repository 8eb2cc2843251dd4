# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
import json

from ansible_collections.quorum.kubernetes.plugins.module_utils._api import oidc_discovery

from tests.support.servers import oidc


def problems(url, ca):
    return oidc_discovery.problems(json.dumps({"jwt": [{"issuer": {"url": url, "certificateAuthority": ca}}]}))


def test_only_the_exact_url_with_a_trusted_certificate_passes():
    with oidc.serve("127.0.0.1") as issuer:
        assert problems(issuer.url, issuer.ca) == []
        assert "CERTIFICATE_VERIFY_FAILED" in problems(issuer.url, None)[0]
        assert "404" in problems(f"{issuer.url}/realms/other", issuer.ca)[0]
        assert problems(f"{issuer.url}/", issuer.ca)[0].endswith(issuer.url)
    assert "refused" in problems(issuer.url, issuer.ca)[0]
