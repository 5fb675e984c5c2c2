"""Runs the example workflow with the real harness and Docker. src/test/action.sh starts it, and describes its arguments."""

import json
import shutil
import subprocess
import sys
import tempfile
import uuid
from pathlib import Path

from workflow_runner import EXAMPLE, HOME, Job, WorkflowRun

CASES = {"broken", "rerun", "held"}
TESTBED = "action-example"


def copy_checkout(to: Path, compiled: bool) -> None:
    """Copies the project as GitHub provides an action: outside the workspace, and without .git."""
    for name in filter(None, subprocess.check_output(["git", "ls-files", "-z"], cwd=HOME, text=True).split("\0")):
        (to / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy2(HOME / name, to / name)
    if compiled:
        (to / "target/launch").mkdir(parents=True)
        for name in ("chaos.jar", "classpath", "stamp"):
            shutil.copy(HOME / "target/launch" / name, to / "target/launch")


def base_image() -> str:
    """Upstream's nginx, or the local build if no registry is reachable."""
    subprocess.run([HOME / "chaos", "images", "nginx"], check=True)
    return subprocess.check_output([HOME / "chaos", "images", "--list", "nginx"], text=True).split()[2]


def replace(file: Path, old: str, new: str) -> None:
    assert old in file.read_text(), f"{file} does not contain {old}"
    file.write_text(file.read_text().replace(old, new))


def new_run(directory: Path, checkout: Path, base: str) -> WorkflowRun:
    repository = directory / "repository"
    shutil.copytree(EXAMPLE, repository)
    shutil.copy(HOME / "src/test/three-workers.yaml", repository)
    replace(repository / "Dockerfile", "nginx:1.29.4", base)
    return WorkflowRun(directory, checkout, repository, uuid.uuid4().hex, quiet=False)


def attempt(run: WorkflowRun, inputs: dict[str, str]) -> Job:
    return Job(run, {"testbed": TESTBED, "arguments": "--topology=three-workers.yaml", "keep-testbed": "true"} | inputs).execute()


def expect(what: str, job: Job, code: int, verdict: str) -> bytes:
    """Checks everything that the job published, and returns the history in its artifact."""
    if job.code == 3 and job.run.attempt == 1:
        print(f"action: {what} proved nothing")
        sys.exit(3)
    assert job.code == code and job.output("exit-code") == str(code), f"{what} exited with {job.code} instead of {code}"
    report = job.run.artifacts / f"chaos.attempt-{job.run.attempt}" / Path(job.output("report")).name
    verdicts = [each["verdict"] for each in json.loads((report / "summary.json").read_text())["scenarios"]]
    assert verdicts == [verdict], f"{what} is {verdicts}"
    assert (report / "summary.md").read_text() in job.page.read_text(), "the job page lacks the summary"
    assert job.comment.read_text() == job.page.read_text(), "the comment differs from the job page"
    print(f"action: {what} is {verdict}, with exit code {code}")
    return (report / "history.jsonl").read_bytes()


def broken(run: WorkflowRun, rerun: bool) -> None:
    manifest = run.repository / "k8s/web.yaml"
    replace(manifest, "replicas: 3", "replicas: 1")
    replace(manifest, "periodSeconds: 2", "periodSeconds: 2\n            initialDelaySeconds: 20")
    history = expect("the first attempt", attempt(run, {}), 1, "BROKEN")
    if not rerun:
        return
    # Without the defect, an experiment that ran again would be HELD.
    shutil.copy(EXAMPLE / "k8s/web.yaml", manifest)
    run.rerun_failed_jobs()
    assert expect("the rerun", attempt(run, {}), 1, "BROKEN") == history
    # A cancelled attempt has no exit code, so the harness itself has to keep the verdict.
    (run.artifacts / "chaos.attempt-2/exit-code").unlink()
    run.rerun_failed_jobs()
    assert expect("the rerun of a cancelled attempt", attempt(run, {}), 1, "BROKEN") == history
    run.rerun_all_jobs()
    assert attempt(run, {}).code == 3, "the rerun of all jobs was not refused"
    print("action: the rerun of all jobs is refused, with exit code 3")


def held(run: WorkflowRun) -> None:
    expect("the sound example", attempt(run, {"keep-testbed": "false", "gate": "true", "trials": "1"}), 0, "HELD")
    assert not subprocess.check_output(["docker", "ps", "--all", "--quiet", f"--filter=name={TESTBED}"]), "the action left its testbed"


def main(arguments: set[str]) -> None:
    cases = arguments - {"--compiled"} or CASES
    if cases - CASES:
        print("Usage: action.sh [--compiled] [broken | rerun | held]...", file=sys.stderr)
        sys.exit(2)
    base = base_image()
    directory = Path(tempfile.mkdtemp(prefix="chaos-action-"))
    print(f"action: working in {directory}, which is kept after a failure")
    checkout = directory / "checkout"
    copy_checkout(checkout, "--compiled" in arguments)
    defective, sound = (new_run(directory / name, checkout, base) for name in ("broken", "held"))
    try:
        if cases & {"broken", "rerun"}:
            broken(defective, "rerun" in cases)
        if "held" in cases:
            held(sound)
    finally:
        subprocess.run([HOME / "chaos", "down", f"--name={TESTBED}"])
    shutil.rmtree(directory)


if __name__ == "__main__":
    main(set(sys.argv[1:]))
