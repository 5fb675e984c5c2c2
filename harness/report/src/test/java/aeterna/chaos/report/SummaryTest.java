package aeterna.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op.Outcome;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class SummaryTest {
    @Test
    void hasExactlyTheShapeThatOthersReadByMachine() {
        var seconds = Duration.ofSeconds(30);
        var complete = new Histories()
                .client(Histories.writer("w", Duration.ofMillis(100)))
                .ok(0, 2)
                .ops(2, 3, Outcome.UNKNOWN, Duration.ofSeconds(1))
                .add(new Entry.FloorComputed(1, new Floor(List.of(new Floor.Part("lease", Duration.ofSeconds(15))))))
                .act(1_000)
                .readBack("primary", true, Map.of("w-0", 1))
                .readBack("replica", false, Map.of())
                .add(new Finding(
                        "served again within 30 s",
                        Verdict.BROKEN,
                        Optional.of(seconds),
                        Optional.of(Duration.ofMillis(47_300)),
                        Duration.ofNanos(20_400_000),
                        "w was served again after 47.3 s",
                        List.of(),
                        "recoveryTime",
                        Reason.VIOLATED))
                .add(new Finding(
                        "never two primaries",
                        Verdict.HELD,
                        Optional.empty(),
                        Optional.empty(),
                        Duration.ZERO,
                        "one",
                        List.of(),
                        "singlePrimary",
                        Reason.NONE))
                .add(new Entry.Judged(9, Verdict.BROKEN, "too late", Reason.LATE))
                .history();
        var died = new History(List.of(Histories.began("Other.died", Expectation.held())));

        var json = Summary.of(List.of(complete, died)).json();

        var mapper = JsonMapper.shared();
        assertThat(mapper.readTree(json)).isEqualTo(mapper.readTree("""
            {"run": "run-1", "seed": 7, "provider": "fake", "topology": "two-nodes", "profile": "recommended", \
             "flavours": {"postgres": "offline"}, "time_spent_ms": {},
             "scenarios": [
              {"name": "FakeScenario.breaks", "verdict": "BROKEN", "expected": "HELD", "because": "too late",
               "fault": "break the fake",
               "hit": {"pods": ["aeterna/postgres-1"], "nodes": ["node-1"], "zones": ["zone-a"]}, "floor_ms": 15000,
               "promises": [
                {"promise": "served again within 30 s", "limit_ms": 30000, "measured_ms": 47300, "error_ms": 20,
                 "verdict": "BROKEN", "because": "w was served again after 47.3 s", "id": "recoveryTime", "reason": "violated",
                 "remarks": []},
                {"promise": "never two primaries", "limit_ms": null, "measured_ms": null, "error_ms": null,
                 "verdict": "HELD", "because": "one", "id": "singlePrimary", "reason": "none", "remarks": []}],
               "ledger": {"acknowledged": 2, "unknown": 1, "lost": 1, "stale": 1},
               "trials": [
                {"trial": 1, "attempt": 1, "seed": 7, "verdict": "BROKEN", "repeated": false, "outweighed": false, "because": "too late",
                 "measured_ms": {"served again within 30 s": 47300}, "reason": "late", "service": null}],
               "spread": {}, "stages": [],
              "evidence": {"kept": 0, "counted": 1, "failure_rate_at_most": 1.0,
                "text": "kept in 0 of 1: the failure rate is at least 5 % (95 % confidence)"},
              "reason": "late", "service": null,
               "conditions": {"node_timers": null, "stock_detection_adds_ms": null, "stock_eviction_adds_ms": null,
                "flavours": {"postgres": "offline"}, "images": {}, "substitutes": [], "adaptations": [], "deployed": [], "left_out": [],
                "stack_file": null, "context": null, "notes": [], "host": null, "release": null, "rate_percent": 100,
                "fitted_percent": 100},
               "symptom": "Promise 'recovery time at most 30 s': w was served again after 47.3 s.",
               "remarks": [], "events": [], "cause": null, "fix": null, "log_lines": [], "limits_reached": [],
               "observations": ["The fault was: break the fake."]},
              {"name": "Other.died", "verdict": "VOID", "expected": "HELD",
               "because": "the history ends before the verdict, in the phase: none",
               "fault": "break the fake", "hit": {"pods": [], "nodes": [], "zones": []}, "floor_ms": null,
               "promises": [
                {"promise": "served again within 30 s", "limit_ms": null, "measured_ms": null, "error_ms": null,
                 "verdict": "VOID", "because": "not evaluated", "id": "recoveryTime", "reason": "no-evidence", "remarks": []}],
               "ledger": {"acknowledged": 0, "unknown": 0, "lost": 0, "stale": 0},
               "trials": [
                {"trial": 1, "attempt": 1, "seed": 7, "verdict": "VOID", "repeated": false, "outweighed": false,
                 "because": "the history ends before the verdict, in the phase: none", \
                  "measured_ms": {}, "reason": "none", "service": null}],
               "spread": {}, "stages": [],
              "evidence": {"kept": 0, "counted": 1, "failure_rate_at_most": 1.0, "text": "kept in 0 of 1: nothing is proven"},
              "reason": "none", "service": null,
               "conditions": {"node_timers": null, "stock_detection_adds_ms": null, "stock_eviction_adds_ms": null,
                "flavours": {"postgres": "offline"}, "images": {}, "substitutes": [], "adaptations": [], "deployed": [], "left_out": [],
                "stack_file": null, "context": null, "notes": [], "host": null, "release": null, "rate_percent": 100,
                "fitted_percent": 100},
               "symptom": "The history ends before the verdict, in the phase: none.",
               "remarks": [], "events": [], "cause": null, "fix": null, "log_lines": [], "limits_reached": []}]}
            """));
    }
}
