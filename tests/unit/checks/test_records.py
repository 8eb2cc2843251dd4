# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._checks import records

FIELDS = {"content": records.STRING._replace(required=True), "secret": records.BOOLEAN}


def test_a_misspelt_key_is_one_problem():
    assert [fix for _problem, fix in records.problems({"contents": ""}, FIELDS)] == ["rename it to content"]


def test_no_value_is_shown():
    problems = list(records.problems({"secret": "hunter2", "other": "hunter2"}, FIELDS))
    assert len(problems) == 3
    assert "hunter2" not in str(problems)
