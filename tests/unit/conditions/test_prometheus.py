# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
from ansible_collections.quorum.kubernetes.plugins.plugin_utils._conditions import prometheus, risks


def test_each_condition_has_one_current_state_and_labels_are_escaped():
    report = {"conditions": {"A": "error", "B": "accepted"}, "troubles": [{"state": "error"}] * 2}
    report["status"] = {"risks": [{"name": "ApiIsAudited"}], "last": {"backup": 7}, "due": [{"date": "1970-01-02"}]}
    report["status"] |= {"versions": {"etcd": {"3.7.5": ["cp1", "cp2"]}}, "runs": []}
    lines = [line for line in prometheus.render(report, 'a"\\\n', 12.5).splitlines() if not line.startswith("#")]
    assert len(lines) == 14 + len(risks.NAMES)
    assert [line.replace(r'cluster="a\"\\\n"', "C") for line in lines if not line.endswith(" 0")] == [
        'quorum_check_condition{C,condition="A",state="error"} 1',
        'quorum_check_condition{C,condition="B",state="accepted"} 1',
        'quorum_check_problems{C,state="error"} 2',
        'quorum_check_risk{C,risk="ApiIsAudited"} 1',
        'quorum_check_last_timestamp_seconds{C,kind="backup"} 7',
        "quorum_check_due_timestamp_seconds{C} 86400",
        'quorum_check_version_hosts{C,component="etcd",version="3.7.5"} 2',
        "quorum_check_timestamp_seconds{C} 12",
    ]
