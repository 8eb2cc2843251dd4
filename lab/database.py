# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""CloudNativePG and an image with Debian's PostgreSQL, built on demand."""

from lab import build, images, rootfs
from lab.cache import locked
from lab.debian import architecture
from lab.images import Recipe
from lab.oci import Registry
from lab.servers import REGISTRY
from lab.sources import Component

_MODULE = "github.com/cloudnative-pg/cloudnative-pg"
OPERATOR = Component("cloudnative-pg", "1.30.2", (f"{_MODULE}/cmd/manager",))
POSTGRESQL = "15"
POSTGRESQL_IMAGE = f"ghcr.io/cloudnative-pg/postgresql:{POSTGRESQL}"


def publish() -> str:
    """Add both images to the mirror, and return the operator's release manifest."""
    manager = build.programs(OPERATOR) / "manager"
    programs = {"manager": manager, f"operator/manager_{architecture()}": manager}
    path = f"PATH=/usr/lib/postgresql/{POSTGRESQL}/bin:/usr/bin:/bin"
    recipes = [
        Recipe("cloudnative-pg/cloudnative-pg", OPERATOR.version, programs, {"User": "65532"}),
        Recipe("cloudnative-pg/postgresql", POSTGRESQL, {}, {"User": "26", "Env": [path]}, rootfs.postgresql_base),
    ]
    with locked("mirror"):
        images.publish(recipes, Registry("127.0.0.1", REGISTRY.ensure()), architecture())
    return (build.source(OPERATOR, _MODULE) / f"releases/cnpg-{OPERATOR.version}.yaml").read_text(encoding="utf-8")
