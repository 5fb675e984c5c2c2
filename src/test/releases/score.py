"""Scores the runs of releases.sh. Usage: score.py line REPORTS NAME, or score.py total REPORTS NAME..."""

import json
import re
import statistics
import sys
from collections.abc import Iterator
from pathlib import Path

CASES = Path(__file__).parent / "cases"


def strings(value: object) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict | list):
        for part in value.values() if isinstance(value, dict) else value:
            yield from strings(part)


class Result:
    """The run of one case, compared with its labels."""

    def __init__(self, reports: Path, name: str) -> None:
        header = (CASES / f"{name}.patch").read_text(encoding="utf-8").split("\n--- ")[0]
        labels = dict(re.findall(r"^(Gate|Shows|Right|Wrong): (.*)$", header, re.MULTILINE))
        run = reports / name
        stored = run / "latest/summary.json"
        summary = json.loads(stored.read_text(encoding="utf-8")) if stored.exists() else {}
        self.code, self.seconds = map(int, (run / "exit").read_text(encoding="utf-8").split())
        # An upgrade that is HELD can fail the gate, and has a cause then.
        failed = [one for one in summary.get("scenarios", []) if one["verdict"] == "BROKEN" or self.code == 1]
        self.name = name
        self.bad = labels["Gate"] != "pass"
        self.expected = self.code == {"pass": 0, "stop": 1, "unproven": 3}[labels["Gate"]]
        self.causes = sorted({one["cause"]["id"] for one in failed if one["cause"]})
        self.wrong = any(not self.bad or cause in labels["Wrong"].split() for cause in self.causes)
        self.unlabelled = not self.wrong and any(cause not in labels.get("Right", "").split() for cause in self.causes)
        # The console wraps its lines, and the case's name is in every path, where it would give the change away.
        text = " ".join([(run / "log").read_text(encoding="utf-8", errors="replace"), *strings(failed)])
        self.shown = self.bad and self.expected and bool(re.search(labels["Shows"], " ".join(text.replace(name, "").split())))

    def __str__(self) -> str:
        outcome = "as expected" if self.expected else f"NOT {'STOPPED' if self.bad else 'PASSED'}"
        change = "" if not self.bad else "change shown" if self.shown else "change NOT shown"
        cause = ",".join(self.causes or ["none"]) + (" (WRONG)" if self.wrong else " (unlabelled)" if self.unlabelled else "")
        return f"{self.name:<24} exit {self.code}  {outcome:<11} {self.seconds:>4} s  {change:<16}  cause {cause}"


def total(results: list[Result]) -> int:
    """Prints the score, and returns the exit code."""
    bad = [one for one in results if one.bad]
    harmless = [one for one in results if not one.bad]
    for kind, verb, group in (("bad", "stopped", bad), ("harmless", "passed", harmless)):
        seconds = [one.seconds for one in group if one.expected]
        median = f", in a median of {statistics.median(seconds):.0f} s" if seconds else ""
        print(f"releases: {len(seconds)} of {len(group)} {kind} releases {verb}{median}")
    print(f"releases: {sum(one.shown for one in bad)} of {len(bad)} show the true change")
    print(
        f"releases: {sum(one.wrong for one in results)} have a wrong cause, and {sum(one.unlabelled for one in results)} an unlabelled one"
    )
    missed = {one.code for one in results if not one.expected}
    return 1 if missed - {3} or any(one.wrong for one in results) else 3 if missed else 0


if __name__ == "__main__":
    mode, directory, *names = sys.argv[1:]
    runs = [Result(Path(directory), name) for name in names]
    if mode == "total":
        sys.exit(total(runs))
    print(*runs, sep="\n")
