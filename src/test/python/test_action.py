"""The GitHub Action and its example workflows, with a mock launcher. ResumedRunTest and ShardMergeTest cover the harness's part."""

import os
import shutil
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from workflow_runner import HOME, WORKFLOW, Job, WorkflowRun, write_script

SHARDS = HOME / "docs/ci/shards.yaml"

# Appends RESULT to the history and exits with it, whatever the history says. Only the action can then keep an earlier failure.
LAUNCHER = """
printf '%s\\n' "$@" >"$RUNNER_TEMP/$1.arguments"
[ "$1" != down ] || exit 0
[ "$1" != baseline ] || exit "${BASELINE:-0}"
[ "$RESULT" != no-jvm ] || exit 1
last=${!#}
run=${last#--reports=}/run
mkdir -p "$run"
references=$XDG_CACHE_HOME/aeterna-chaos/references
[ ! -d "$references" ] || echo "$GITHUB_SHA" >>"$references/trials"
ln -sfn run "$run/../latest"
if [ "$1" = report ]; then cat "$run"/../../downloads/*/*/history.jsonl; else echo "$RESULT"; fi >>"$run/history.jsonl"
if [ "$RESULT" = cancelled ]; then
  trap 'echo saved >>"$run/history.jsonl"; exit 143' TERM
  kill "$PPID"
  while kill -0 "$PPID"; do sleep 0.01; done
fi
echo "summary of $RESULT" >"$run/summary.md"
exit "$RESULT"
"""


def arguments(job: Job, command: str = "run") -> list[str]:
    file = job.directory / f"{command}.arguments"
    return file.read_text().splitlines() if file.exists() else []


def history(job: Job) -> list[str]:
    return Path(job.output("report"), "history.jsonl").read_text().split()


@unittest.skipUnless(sys.platform == "linux", "the action needs a Linux runner")
class ActionTest(unittest.TestCase):
    def setUp(self) -> None:
        directory = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="action test ")))
        self.workflow = WorkflowRun(directory, directory / "checkout")
        self.cache = directory / "cache"
        self.enterContext(mock.patch.dict(os.environ, XDG_CACHE_HOME=str(self.cache)))
        shutil.copytree(HOME / "action", directory / "checkout/action")
        write_script(directory / "checkout/chaos", LAUNCHER)
        # Records its arguments and runs nothing.
        write_script(directory / "tools/sudo", 'printf "%s\\n" "$@" >"$RUNNER_TEMP/sudo-$2.arguments"\nexit "${SUDO:-0}"')

    def job(self, result: int | str, inputs: dict[str, str] | None = None, failing: str = "", index: str = "0") -> Job:
        return Job(self.workflow, inputs or {}, {"strategy.job-index": index}, {"RESULT": str(result)}, failing).execute()

    def rerun(self, result: int | str, failing: str = "") -> Job:
        self.workflow.rerun_failed_jobs()
        return self.job(result, failing=failing)

    def shard(self, index: int, result: int | str, failing: str = "") -> Job:
        return Job(self.workflow, {}, {"matrix.shard": f"{index}/2"}, {"RESULT": str(result)}, failing).execute(SHARDS, "shard")

    def merge(self, failing: str = "") -> Job:
        return Job(self.workflow, environment={"RESULT": "0"}, failing=failing).execute(SHARDS, "merge")

    def assert_refused(self, job: Job) -> None:
        self.assertEqual((job.code, job.output("exit-code"), arguments(job), arguments(job, "down")), (3, "3", [], []), job.log)
        self.assertIn("a new workflow run", job.page.read_text())

    def test_every_result_is_published_and_cleaned_up(self) -> None:
        for code in range(4):
            job = self.job(code, {"name": f"job{code}"})
            self.assertEqual((job.code, job.output("exit-code"), arguments(job, "down")), (code, str(code), ["down"]), job.log)
            self.assertIn(f"summary of {code}", job.page.read_text())
            self.assertEqual("failed" in job.page.read_text(), code != 0)
            self.assertEqual(job.comment.read_text(), job.page.read_text())
            self.assertEqual(len(list(self.workflow.artifacts.glob(f"job{code}.attempt-1/*/history.jsonl"))), 1)

    def test_a_pull_request_gets_the_upgrade(self) -> None:
        job = Job(self.workflow, {}, {"github.event.pull_request.base.sha": "ba5e"}, {"RESULT": "0"}).execute(WORKFLOW)
        self.assertEqual(arguments(job)[:-1], ["run", "upgrade-from-reference", "--stack=stack.yaml", "--gate", "--against=ba5e"])

    def test_the_next_run_gets_the_trials_of_the_reference(self) -> None:
        for commit, result, failing, expected in (("1", 1, "", "1"), ("2", 0, "", "1 2"), ("3", 0, "cache/restore", "3")):
            self.workflow.commit = commit
            job = self.job(result, {"gate": "true", "against": "main"}, failing)
            self.assertEqual(job.code, result, job.log)
            self.assertEqual((self.cache / "aeterna-chaos/references/trials").read_text().split(), expected.split())
            shutil.rmtree(self.cache)
            shutil.rmtree(self.workflow.artifacts)

    def test_a_night_gets_the_faults(self) -> None:
        job = Job(self.workflow, environment={"RESULT": "0"}).execute(WORKFLOW.with_name("faults.yaml"))
        self.assertEqual(arguments(job)[:-1], ["run", "kill-pod-gracefully", "kill-pod-abruptly", "drain-node", "--stack=stack.yaml"])

    def test_inputs_stay_text(self) -> None:
        job = self.job(0, {"stack": "a $(b) 'c'", "select": "k[8]s *\n`d`", "arguments": "--e=f; g\n\n --h ", "trials": "2"})
        self.assertEqual(arguments(job)[:-1], ["run", "k[8]s", "*", "`d`", "--stack=a $(b) 'c'", "--trials=2", "--e=f; g", "--h"])

    def test_the_gate_uses_only_the_given_baseline(self) -> None:
        self.assertEqual(arguments(self.job(0, {"gate": "true"}))[-3:-1], ["--gate", "--no-baseline"])
        self.assertEqual(arguments(self.job(0, {"gate": "true", "baseline": "b", "name": "b"}))[-3:-1], ["--gate", "--baseline=b"])

    def test_a_reference_replaces_the_baseline(self) -> None:
        job = self.job(0, {"gate": "true", "against": "$(a) b", "images": "c=d:2\ne=f", "against-images": "c=d:1", "budget": "9m"})
        expected = ["--budget=9m", "--image=c=d:2", "--image=e=f", "--against-image=c=d:1", "--gate", "--against=$(a) b"]
        self.assertEqual(arguments(job)[-7:-1], expected)

    def test_a_release_is_passed_with_each_values_file(self) -> None:
        job = self.job(0, {"chart": "my chart", "values": "a b.yaml\nc.yaml\n", "rate": "25%"})
        for argument in ("--chart=my chart", "--values=a b.yaml", "--values=c.yaml", "--rate=25%"):
            self.assertIn(argument, arguments(job))

    def test_only_its_own_testbed_is_removed(self) -> None:
        job = self.job(0, {"testbed": "mine"})
        self.assertIn("--name=mine", arguments(job))
        self.assertEqual(arguments(job, "down"), ["down", "--name=mine"])
        self.assertEqual(arguments(self.job(0, {"keep-testbed": "true", "name": "kept"}), "down"), [])

    def test_a_baseline_that_cannot_be_recorded_fails_the_job(self) -> None:
        for code in "02":
            job = Job(self.workflow, {"record-baseline": "true", "name": code}, {}, {"RESULT": "0", "BASELINE": code}).execute()
            self.assertEqual(job.code, int(code))
            self.assertIn(f"--baseline={Path(job.output('report')).parent}/latest/baseline.json", arguments(job, "baseline"))

    def on_runner(self, kind: str, inputs: dict[str, str], sudo: str = "0") -> Job:
        return Job(self.workflow, inputs, {}, {"RESULT": "0", "RUNNER_ENVIRONMENT": kind, "SUDO": sudo}).execute()

    def test_disk_is_freed_only_on_request(self) -> None:
        self.assertEqual(arguments(self.on_runner("github-hosted", {}), "sudo-rm"), [])
        job = self.on_runner("github-hosted", {"free-disk": "true", "name": "freed"})
        self.assertEqual((job.code, arguments(job, "sudo-rm")[:4]), (0, ["-n", "rm", "-rf", "/usr/local/lib/android"]), job.log)

    def test_a_runner_that_outlives_the_job_keeps_its_files(self) -> None:
        for kind in ("self-hosted", ""):
            job = self.on_runner(kind, {"free-disk": "true"})
            self.assertEqual((job.code, arguments(job, "sudo-rm"), arguments(job)), (2, [], []))
            self.assertIn("only for GitHub-hosted runners", job.log)

    def test_a_failed_deletion_only_warns(self) -> None:
        job = self.on_runner("github-hosted", {"free-disk": "true"}, sudo="1")
        self.assertEqual((job.code, arguments(job)[0]), (0, "run"))
        self.assertIn("::warning::", job.log)

    def test_unusable_inputs_are_refused(self) -> None:
        for inputs in (
            {"gate": "yes"},
            {"free-disk": "yes"},
            {"baseline": "baseline.json"},
            {"against": "main"},
            {"budget": "9m"},
            {"gate": "true", "against": "main", "baseline": "baseline.json"},
            {"gate": "true", "against-images": "a=b"},
            {"name": "../a"},
            {"shard": "2"},
            {"shard": "1/2", "record-baseline": "true"},
            {"merge": "true"},
            {"select": "--dry-run"},
            {"arguments": "--reports=elsewhere"},
        ):
            job = self.job(0, inputs)
            self.assertEqual((job.code, arguments(job), arguments(job, "down")), (2, [], []), inputs)
            self.assertIn("::error::", job.log)

    def test_a_broken_promise_or_a_failed_gate_is_final(self) -> None:
        self.job(1)
        for _ in range(2):
            job = self.rerun(0)
            self.assertEqual((job.code, arguments(job)), (1, []))
            self.assertIn("summary of 1", job.comment.read_text())

    def test_a_pass_is_final(self) -> None:
        self.job(0)
        self.assertEqual(self.rerun(1).code, 0)

    def test_undecided_and_cancelled_attempts_are_resumed(self) -> None:
        self.assertNotIn("--resume=latest", arguments(self.job(2)))
        cancelled = self.rerun("cancelled")
        self.assertEqual((cancelled.code, cancelled.output("exit-code"), arguments(cancelled, "down")), (130, "3", ["down"]))
        self.rerun(3)
        job = self.rerun(0)
        self.assertEqual((job.code, history(job)), (0, ["2", "cancelled", "saved", "3", "0"]))
        self.assertIn("--resume=latest", arguments(job))

    def test_an_attempt_that_began_no_run_is_started_again(self) -> None:
        self.assertNotEqual(self.job(0, failing="setup-java").code, 0)
        self.assertEqual(self.rerun("no-jvm").code, 2)
        job = self.rerun(0)
        self.assertEqual(job.code, 0)
        self.assertNotIn("--resume=latest", arguments(job))

    def test_rerunning_all_jobs_is_refused(self) -> None:
        self.job(1)
        self.workflow.rerun_all_jobs()
        self.assert_refused(self.job(0))
        self.assert_refused(self.rerun(0))

    def test_a_partial_download_is_refused(self) -> None:
        self.job(1)
        self.assert_refused(self.rerun(0, failing="download-artifact"))
        self.assert_refused(self.rerun(0))

    def test_an_older_artifact_does_not_replace_a_lost_one(self) -> None:
        self.job(3)
        self.rerun(1, failing="upload-artifact")
        self.assert_refused(self.rerun(0))

    def test_a_job_does_not_inherit_the_pass_of_another_with_the_same_name(self) -> None:
        self.job(0, index="1")
        self.job(1)
        self.assert_refused(self.rerun(0))

    def test_a_merge_takes_the_newest_attempt_of_each_shard(self) -> None:
        self.shard(1, 0)
        self.shard(2, 3)
        self.assertEqual(self.merge().code, 3)
        # The tenth attempt sorts before the ninth as text.
        artifacts = self.workflow.artifacts
        shutil.copytree(artifacts / "chaos.shard-2-of-2.attempt-1", artifacts / "chaos.shard-2-of-2.attempt-9")
        self.workflow.attempt = 10
        self.shard(2, 0)
        job = self.merge()
        self.assertEqual((job.code, history(job), arguments(job, "down")), (0, ["0", "3", "0"], []), job.log)
        self.assertEqual(self.merge(failing="download-artifact").code, 3)

    def test_a_merge_finds_a_single_shard(self) -> None:
        self.shard(1, 1)
        job = self.merge()
        self.assertEqual((job.code, history(job)), (1, ["1"]), job.log)

    def test_a_rerun_after_a_failed_earlier_step_is_told_why_it_is_refused(self) -> None:
        job = self.rerun(0)
        self.assert_refused(job)
        self.assertRegex(job.page.read_text(), "an earlier step.*push a commit")

    def test_no_rerun_erases_a_broken_shard(self) -> None:
        self.shard(1, 1)
        self.shard(2, 0)
        self.workflow.rerun_failed_jobs()
        self.assertEqual((self.shard(1, 0).code, self.merge().code), (1, 1))
        self.workflow.rerun_failed_jobs()
        self.assertEqual((self.shard(1, 0, failing="download-artifact").code, self.merge().code), (3, 1))
        self.workflow.rerun_all_jobs()
        self.assertEqual((self.shard(1, 0).code, self.shard(2, 0).code, self.merge().code), (3, 3, 3))
