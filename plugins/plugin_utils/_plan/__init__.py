# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Computes the plan from the inventory and the facts of all hosts. Nothing in this package does I/O."""
