"""Render a recorded run as the README's picture: `python -m tools.manual.picture < LOG > docs/images/run.svg`."""

import html
import re
import sys
from pathlib import Path

COLUMN, ROW, MARGIN = 8, 17, 16  # pixels
STYLE = (
    "text{font:13px Menlo,Consolas,'DejaVu Sans Mono',monospace;white-space:pre}"
    ".phase{fill:#fff;font-weight:bold}.summary{fill:#7fd88f}"
)


def main() -> int:
    """Print the phases and the summary in the output of `make lab` as SVG."""
    log = sys.stdin.read().replace(f"{Path.home()}/", "~/")
    run = re.search(r"^(\[[ \d:]+\] .*?)^(  cluster .*?)\n+Next steps", log, re.MULTILINE | re.DOTALL)
    if not run:
        sys.exit("Standard input is not the output of a successful cluster.yml")
    # Side by side and without the tasks, so that the picture and the quick start fit on one screen.
    phases, summary = [line for line in run[1].splitlines() if line.startswith("[")], run[2].splitlines()
    middle = MARGIN + max(map(len, phases)) * COLUMN
    width = middle + max(map(len, summary)) * COLUMN + MARGIN
    height = max(len(phases), len(summary)) * ROW + 2 * MARGIN
    print(f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}">')
    print(f'<style>{STYLE}</style>\n<rect width="100%" height="100%" rx="8" fill="#1c2028"/>')
    for left, style, lines in ((MARGIN, "phase", phases), (middle, "summary", summary)):
        for number, line in enumerate(lines):
            if line:
                print(f'<text x="{left}" y="{MARGIN + 13 + number * ROW}" class="{style}">{html.escape(line)}</text>')
    print("</svg>")
    return 0


if __name__ == "__main__":
    sys.exit(main())
