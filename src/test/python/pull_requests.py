"""Scores the gate, or Squawk and Schemathesis, on the pull requests in src/test/pull-requests. Its README has the commands."""

import argparse
import json
import os
import re
import shutil
import socket
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

HOME = Path(__file__).resolve().parents[3]
CORPUS = HOME / "src/test/pull-requests"
OUTPUT = HOME / "target/pull-requests"
CHAOS = os.environ.get("CHAOS", str(HOME / "chaos"))
TESTBED = os.environ.get("CHAOS_TESTBED", "aeterna-chaos")
MANIFESTS = {"django": "chart", "fastapi": "deploy", "spring": "k8s"}
RIVALS = ("squawk-cli==2.70.0", "schemathesis==4.32.5")
# These rules are about style or settings of the session, and would flag nearly every migration.
SQUAWK_EXCLUDED = (
    "require-lock-timeout,require-statement-timeout,prefer-robust-stmts,prefer-bigint-over-int,prefer-bigint-over-smallint,"
    "prefer-identity,prefer-text-field,prefer-timestamp-tz"
)
SERVER_START_SECONDS = 120


@dataclass(frozen=True)
class Case:
    patch: Path

    @property
    def framework(self) -> Path:
        return self.patch.parents[1]

    @property
    def name(self) -> str:
        return f"{self.framework.name}/{self.patch.stem}"

    @property
    def bad(self) -> bool:
        return self.label("Gate") == "stop"

    def label(self, key: str) -> str:
        found = re.search(rf"^{key}: (.*)$", self.patch.read_text(encoding="utf-8").split("\ndiff --git")[0], re.MULTILINE)
        return found[1] if found else ""


@dataclass(frozen=True)
class Outcome:
    tool: str
    stopped: bool
    seconds: float
    detail: str
    wrong_cause: bool = False


def run(*command: str | Path, cwd: Path | None = None, stdin: str = "") -> str:
    done = subprocess.run(command, cwd=cwd, input=stdin, text=True, capture_output=True)
    if done.returncode:
        sys.exit(f"{' '.join(map(str, command))} failed:\n{done.stdout}{done.stderr}")
    return done.stdout


def timed(log: Path, *command: str | Path, cwd: Path, stdin: str = "") -> tuple[int, float]:
    began = time.monotonic()
    with log.open("w") as output:
        code = subprocess.run(command, cwd=cwd, input=stdin, text=True, stdout=output, stderr=subprocess.STDOUT).returncode
    return code, time.monotonic() - began


def check_out(case: Case, directory: Path, prepare: Callable[[], object] = lambda: None) -> None:
    """Makes a repository whose branch main is the base, and whose working tree is the pull request."""
    shutil.copytree(case.framework / "repository", directory)
    run("git", "init", "--initial-branch=main", cwd=directory)
    prepare()
    run("git", "add", "--all", cwd=directory)
    run(
        "git",
        "-c",
        "user.name=team",
        "-c",
        "user.email=team@example.test",
        "-c",
        "commit.gpgSign=false",
        "commit",
        "-m",
        "Base",
        cwd=directory,
    )
    run("git", "apply", "--index", case.patch, cwd=directory)


def requirements() -> list[str]:
    return [f"--requirement={file}" for file in CORPUS.glob("*/repository/requirements.txt")]


def build_base_images() -> None:
    """Upstream's images may not be reachable, so this host's Python and Java take their place."""

    def python(directory: Path) -> None:
        shutil.copytree(Path(sys.base_prefix).resolve(), directory, symlinks=True, ignore=shutil.ignore_patterns("test", "*.a"))
        run(directory / "bin/python3", "-m", "pip", "install", "tzdata", *requirements())

    def java(directory: Path) -> None:
        run("jlink", "--add-modules=java.se,jdk.unsupported", "--strip-debug", "--generate-cds-archive", "--output", directory)

    for name, install in (("python", python), ("java", java)):
        if run("docker", "images", "--quiet", f"pull-requests/{name}:1"):
            continue
        # A first build prints its progress before the image's line.
        base = next(word for word in run(CHAOS, "images", "--image-source=offline", "base").split() if "/base:" in word)
        with tempfile.TemporaryDirectory() as scratch:
            install(Path(scratch, "runtime"))
            dockerfile = f"FROM {base}\nCOPY runtime /opt/runtime\nENV PATH=/opt/runtime/bin:/usr/bin:/bin\n"
            run("docker", "build", "--tag", f"pull-requests/{name}:1", "--file=-", scratch, stdin=dockerfile)


def gate(case: Case, directory: Path, reports: Path) -> Iterator[Outcome]:
    def draft() -> None:
        run(CHAOS, "init", MANIFESTS[case.framework.name], cwd=directory)
        if (login := case.framework / "login.txt").exists():
            file = directory / "stack.yaml"
            file.write_text(file.read_text().replace("    openapi:", login.read_text() + "    openapi:"))

    check_out(case, directory, draft)
    options = [f"--name={TESTBED}", f"--topology={HOME}/src/test/three-workers.yaml", f"--reports={reports}"]
    code, seconds = timed(
        reports / "gate.log", CHAOS, "run", "upgrade-from-reference", "--stack=stack.yaml", "--against=main", *options, cwd=directory
    )
    if code not in (0, 1, 3):
        sys.exit(f"{case.name}: the gate ended with exit code {code}. See {reports}/gate.log")
    summary = json.loads((reports / "latest/summary.json").read_text(encoding="utf-8"))
    causes = [one["cause"]["id"] for one in summary["scenarios"] if one["cause"] and code == 1]
    # An idle stack would take CPU time from the next one.
    run(CHAOS, "kubectl", "delete", "namespace", "--ignore-not-found", "--wait=false", namespace(directory))
    wrong = any(cause not in case.label("Causes").split() for cause in causes)
    if code == 3 and any(one["verdict"] == "VOID" for one in summary["scenarios"]):
        # That says nothing about the pull request, so it counts against the gate.
        yield Outcome("gate", not case.bad, seconds, "VOID")
    else:
        yield Outcome("gate", code != 0, seconds, f"exit {code} {' '.join(causes)}", wrong)


def namespace(directory: Path) -> str:
    keys = dict(re.findall(r"^(stack|namespace): (\S+)", (directory / "stack.yaml").read_text(encoding="utf-8"), re.MULTILINE))
    return str(keys.get("namespace", keys["stack"]))


def install_rivals() -> None:
    venv = OUTPUT / "venv"
    run(sys.executable, "-m", "venv", venv)
    run(venv / "bin/pip", "install", *RIVALS, *requirements())
    os.environ["PATH"] = f"{venv}/bin:{os.environ['PATH']}"


@contextmanager
def served(case: Case, directory: Path, log: Path) -> Iterator[str]:
    """Starts the pull request's server on a new database, and yields its address."""
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    database = f"pull_request_{port}"
    variables = {f"DB_{key}": os.environ[f"PG{key}"] for key in ("HOST", "PORT", "USER", "PASSWORD")} | {"DB_NAME": database}
    run("createdb", database)
    command = ["bash", "-ec", '. "$0"; serve', str(case.framework / "tools.sh")]
    environment = os.environ | variables | {"PORT": str(port)}
    with log.open("w") as output, subprocess.Popen(command, cwd=directory, env=environment, stdout=output, stderr=output) as server:
        try:
            deadline = time.monotonic() + SERVER_START_SECONDS
            while server.poll() is None and time.monotonic() < deadline:
                with suppress(OSError), urllib.request.urlopen(f"http://127.0.0.1:{port}/healthz", timeout=2):
                    break
                time.sleep(0.2)
            os.environ.update(variables)
            yield f"http://127.0.0.1:{port}"
        finally:
            server.terminate()
    run("dropdb", "--force", database)


def rivals(case: Case, directory: Path, reports: Path) -> Iterator[Outcome]:
    check_out(case, directory)
    with served(case, directory, reports / "server.log") as address:
        sql = run("bash", "-ec", '. "$0"; new_sql', case.framework / "tools.sh", cwd=directory)
        code, seconds = timed(
            reports / "squawk.log", "squawk", "--reporter=gcc", f"--exclude={SQUAWK_EXCLUDED}", cwd=directory, stdin=sql or ";"
        )
        rules = sorted(set(re.findall(r"(?:warning|error): (\S+)", (reports / "squawk.log").read_text(encoding="utf-8"))))
        yield Outcome("Squawk", code != 0, seconds, " ".join(rules))

        options = ["--checks=not_a_server_error,response_schema_conformance", "--max-examples=20", "--max-failures=1", "--seed=1"]
        login = "--header=Authorization: Token only-for-tests"
        document = next(directory.glob("openapi.*"))
        code, seconds = timed(reports / "schemathesis.log", "st", "run", document, f"--url={address}", login, *options, cwd=directory)
        yield Outcome("Schemathesis", code != 0, seconds, f"exit {code}")


def score(results: list[tuple[Case, Outcome]]) -> int:
    """Prints each tool's score. Returns 1 if the gate was wrong."""
    tools = sorted({outcome.tool for _, outcome in results})
    cases = {case for case, _ in results}
    for group in [[tool] for tool in tools] + [tools] * (len(tools) > 1):
        stopped = {case for case, outcome in results if outcome.stopped and outcome.tool in group}
        median = sum(statistics.median(outcome.seconds for _, outcome in results if outcome.tool == tool) for tool in group)
        print(
            f"{' and '.join(group)}: stopped {sum(case.bad for case in stopped)} of {sum(case.bad for case in cases)} bad and"
            f" {sum(not case.bad for case in stopped)} of {sum(not case.bad for case in cases)} harmless, in a median of {median:.2f} s"
        )
    return any(outcome.stopped != case.bad or outcome.wrong_cause for case, outcome in results if outcome.tool == "gate")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tool", choices=["gate", "rivals"])
    parser.add_argument("names", nargs="*", metavar="NAME", help="FRAMEWORK or FRAMEWORK/CASE (default: all)")
    parser.add_argument("--held-out", action="store_true", help="use the held-out pull requests")
    arguments = parser.parse_args()
    known = [Case(patch) for patch in sorted(CORPUS.glob(f"*/{'held-out' if arguments.held_out else 'cases'}/*.patch"))]
    cases = [] if arguments.names else known
    for name in arguments.names:
        cases += [case for case in known if name in (case.name, case.framework.name)] or parser.error(f"no pull request is called {name}")

    set_up, judge = (build_base_images, gate) if arguments.tool == "gate" else (install_rivals, rivals)
    set_up()
    results = []
    for case in cases:
        reports = OUTPUT / arguments.tool / case.name
        shutil.rmtree(reports, ignore_errors=True)
        reports.mkdir(parents=True)
        with tempfile.TemporaryDirectory() as scratch:
            for outcome in judge(case, Path(scratch, case.framework.name), reports):
                right = "right" if outcome.stopped == case.bad else "MISSED" if case.bad else "FALSE ALARM"
                remark = " (not a labelled cause)" if outcome.wrong_cause else ""
                print(f"{case.name:<42} {outcome.tool:<12} {right:<11} {outcome.seconds:5.1f} s  {outcome.detail}{remark}", flush=True)
                results.append((case, outcome))
    return score(results)


if __name__ == "__main__":
    sys.exit(main())
