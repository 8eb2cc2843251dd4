# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The cryptography that a host does itself. Private keys reach openssl in private files or on standard input."""

from __future__ import annotations

import json
import re
from dataclasses import dataclass

from .._core.runner import Runner, run_checked
from .._core.temporary import private_file
from .._pki import reissue, x509
from .._pki.key_ids import base64url
from .layout import Pair

_FIX = "check that openssl is installed on this host, and that the files in /etc/kubernetes/pki are valid"
# The hash size in bits, and the bytes of each half of a signature (RFC 7518, section 3.4).
_CURVES = {"P-256": (256, 32), "P-384": (384, 48), "P-521": (512, 66)}


@dataclass(frozen=True)
class OpenSsl:
    """`scratch` is a private directory for temporary files."""

    runner: Runner
    scratch: str

    def new_key_like(self, private_key: str) -> Pair:
        """A new key pair with the same algorithm and size."""
        curve, bits = self._algorithm(private_key)
        algorithm, size = ("EC", f"ec_paramgen_curve:{curve}") if curve else ("RSA", f"rsa_keygen_bits:{bits}")
        key = self._run("genpkey", "-algorithm", algorithm, "-pkeyopt", size)
        return Pair(self._run("pkey", "-pubout", stdin=key), key)

    def is_issued_by(self, certificate: str, ca: str) -> bool:
        """Whether a CA signed a certificate, which may have expired."""
        self._run("x509", "-noout", stdin=certificate)  # a missing openssl must not count as "no"
        with private_file(self.scratch, "ca", ca) as path:
            return reissue.is_signed_by(self.runner, certificate, path)

    def signed_token(self, token: str, private_key: str) -> str:
        """A JSON Web Token with the same claims, signed with this key."""
        curve, _bits = self._algorithm(private_key)
        digest, size = _CURVES.get(curve, (256, 0))
        header = json.dumps({"alg": f"{'ES' if curve else 'RS'}{digest}"})
        signed = f"{base64url(header.encode())}.{token.split('.')[1]}"
        with private_file(self.scratch, "key", private_key) as path:
            output = self._run("dgst", f"-sha{digest}", "-sign", path, "-hex", stdin=signed)
        signature = bytes.fromhex(output.split()[-1])
        if curve:
            signature = b"".join(half.to_bytes(size, "big") for half in x509.der_integers(signature))
        return f"{signed}.{base64url(signature)}"

    def _algorithm(self, private_key: str) -> tuple[str, int]:
        """The key's curve, or else "" and a size for RSA."""
        text = self._run("pkey", "-noout", "-text_pub", stdin=private_key)
        curve, bits = re.search(r"NIST CURVE: (\S+)", text), re.search(r"\((\d+) bit", text)
        return curve[1] if curve else "", max(int(bits[1]) if bits else 0, 2048)

    def _run(self, *arguments: str, stdin: str = "") -> str:
        return run_checked(self.runner, ["openssl", *arguments], "E2912", _FIX, stdin, 300).stdout
