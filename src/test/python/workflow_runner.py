"""Executes a job of a GitHub workflow on this machine, with the real `run` steps of the workflow and of the action.

Other actions have stand-ins. Only the syntax that this project's workflows use is supported.
"""

import os
import re
import shutil
import subprocess
import tempfile
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

HOME = Path(__file__).resolve().parents[3]
EXAMPLE = HOME / "examples/github-action"
WORKFLOW = EXAMPLE / ".github/workflows/pull-request.yaml"
# Makes that workflow inject one fault instead of testing the upgrade, so that a test needs no second revision.
ONE_FAULT = {"select": "kill-pod-gracefully[web]", "gate": "false", "against": ""}
OPERATORS = {"&&": " and ", "||": " or ", "!": " not ", "always()": "True"}


def read_yaml(file: Path) -> dict[str, Any]:
    """Every scalar is a string, as an action's inputs are."""
    return dict(yaml.load(file.read_text(), getattr(yaml, "CBaseLoader", yaml.BaseLoader)))


def write_script(file: Path, body: str) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text("#!/bin/bash\nset -eu\n" + body)
    file.chmod(0o755)


@dataclass
class WorkflowRun:
    """What the jobs and attempts of one workflow run share."""

    directory: Path
    checkout: Path
    repository: Path = EXAMPLE
    commit: str = "c0ffee"
    attempt: int = 1
    quiet: bool = True
    caches: dict[str, Path] = field(default_factory=dict)

    @property
    def artifacts(self) -> Path:
        return self.directory / "artifacts"

    def rerun_failed_jobs(self) -> None:
        self.attempt += 1

    def rerun_all_jobs(self) -> None:
        self.attempt += 1
        shutil.rmtree(self.artifacts)


@dataclass
class Job:
    """One attempt of a job, on a fresh runner."""

    run: WorkflowRun
    inputs: dict[str, str] = field(default_factory=dict)  # Override the workflow's inputs for the action.
    context: dict[str, str] = field(default_factory=dict)
    environment: dict[str, str] = field(default_factory=dict)
    failing: str = ""  # The stand-in that fails, such as upload-artifact.

    def execute(self, workflow: Path | None = None, name: str = "chaos") -> Job:
        if workflow is None:
            workflow, self.inputs = WORKFLOW, ONE_FAULT | self.inputs
        self.run.artifacts.mkdir(parents=True, exist_ok=True)
        self.directory = Path(tempfile.mkdtemp(prefix=f"{name}-{self.run.attempt}-", dir=self.run.directory))
        self.workspace = self.directory / "work space"
        self.page = self.directory / "page.md"
        self.comment = self.directory / "comment.md"
        self.cancelled = False
        self.log = ""
        self.workspace.mkdir()
        tools = self.run.directory / "tools"
        write_script(tools / "gh", '[ "$1 $2 $3 $4" = "pr comment 7 --body-file" ]\ncp "$5" "$RUNNER_TEMP/comment.md"\n')
        self.context |= {
            "github.repository": "example/hello",
            "github.run_id": self.run.commit,
            "github.run_attempt": str(self.run.attempt),
            "github.event.pull_request.head.repo.full_name": "example/hello",
            "github.event.pull_request.number": "7",
        }
        environment = {
            "PATH": f"{tools}:{os.environ['PATH']}",
            "GITHUB_ACTIONS": "true",
            "GITHUB_JOB": name,
            "GITHUB_SHA": self.run.commit,
            "GITHUB_RUN_ATTEMPT": str(self.run.attempt),
            "GITHUB_WORKSPACE": str(self.workspace),
            "GITHUB_STEP_SUMMARY": str(self.page),
            "RUNNER_TEMP": str(self.directory),
        }
        self.code = self._steps(read_yaml(workflow)["jobs"][name]["steps"], self.context, os.environ | environment | self.environment)
        return self

    def output(self, name: str) -> str:
        return self.context[f"steps.chaos.outputs.{name}"]

    def _evaluate(self, expression: str, context: dict[str, str]) -> str:
        def translate(match: re.Match[str]) -> str:
            token = match[0]
            if token.startswith("'"):
                return token
            if "." in token:
                return repr(context.get(token, ""))
            return str(self.cancelled) if token == "cancelled()" else OPERATORS[token]

        value = eval(re.sub(r"'[^']*'|&&|\|\||!(?!=)|[\w.-]+(\(\))?", translate, expression).strip(), {})
        return str(value).lower() if isinstance(value, bool) else str(value)

    def _expand(self, values: dict[str, str], context: dict[str, str]) -> dict[str, str]:
        return {key: re.sub(r"\$\{\{(.*?)}}", lambda match: self._evaluate(match[1], context), text) for key, text in values.items()}

    def _steps(self, steps: list[dict[str, Any]], context: dict[str, str], environment: dict[str, str]) -> int:
        """Returns the exit code of the first step that failed."""
        failure = 0
        for step in steps:
            condition = step.get("if", "'true'").removeprefix("${{").removesuffix("}}")
            prefix = f"steps.{step.get('id')}"
            # A condition without a status function implies success().
            if (failure and "()" not in condition) or self._evaluate(condition, context) != "true":
                context[f"{prefix}.outcome"] = "skipped"
                continue
            if "run" in step:
                code, outputs = self._script(step["run"], environment | self._expand(step.get("env", {}), context))
            elif "/aeterna-chaos/action@" in step["uses"]:
                code, outputs = self._action(self._expand(step["with"], context) | self.inputs, environment)
            else:
                code, outputs = self._stand_in(step["uses"], self._expand(step.get("with", {}), context)), {}
            self.cancelled |= code == 130
            context[f"{prefix}.outcome"] = {0: "success", 130: "cancelled"}.get(code, "failure")
            context |= {f"{prefix}.outputs.{key}": value for key, value in outputs.items()}
            if step.get("continue-on-error") != "true":
                failure = failure or code
        return failure

    def _script(self, script: str, environment: dict[str, str]) -> tuple[int, dict[str, str]]:
        assert "${{" not in script, f"the shell would interpret the value of an expression: {script}"
        outputs = self.directory / "outputs"
        outputs.write_text("")
        done = subprocess.run(
            ["bash", "--noprofile", "--norc", "-eo", "pipefail", "-c", script],
            cwd=self.workspace,
            env=environment | {"GITHUB_OUTPUT": str(outputs)},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE if self.run.quiet else None,
            stderr=subprocess.STDOUT,
            text=True,
        )
        self.log += done.stdout or ""
        return done.returncode, dict(line.split("=", 1) for line in outputs.read_text().splitlines())

    def _action(self, given: dict[str, str], environment: dict[str, str]) -> tuple[int, dict[str, str]]:
        directory = self.run.checkout / "action"
        action = read_yaml(directory / "action.yml")
        assert given.keys() <= action["inputs"].keys(), given
        context = {key: value for key, value in self.context.items() if not key.startswith("steps.")}
        context |= {f"inputs.{key}": given.get(key, about.get("default", "")) for key, about in action["inputs"].items()}
        code = self._steps(action["runs"]["steps"], context, environment | {"GITHUB_ACTION_PATH": str(directory)})
        return code, self._expand({key: about["value"] for key, about in action["outputs"].items()}, context)

    def _stand_in(self, uses: str, given: dict[str, str]) -> int:
        fails = uses.startswith(f"actions/{self.failing}@")
        if uses == "actions/checkout@v6":
            shutil.copytree(self.run.repository, self.workspace, dirs_exist_ok=True)
        elif uses == "actions/download-artifact@v7":
            # A pattern that matches nothing is not an error. A download that fails may leave some files.
            lost = shutil.ignore_patterns("exit-code", "history.jsonl") if fails else None
            matches = list(self.run.artifacts.glob(given["pattern"]))
            for artifact in matches:
                # A single match gets no directory of its own.
                shutil.copytree(artifact, Path(given["path"], artifact.name if len(matches) > 1 else ""), ignore=lost, dirs_exist_ok=True)
        elif uses == "actions/upload-artifact@v6":
            # An artifact cannot be replaced. Links are followed, and hidden files are left out.
            artifact = self.run.artifacts / given["name"]
            fails |= artifact.exists()
            if not fails:
                shutil.copytree(given["path"], artifact, ignore=shutil.ignore_patterns(".*"))
        elif uses == "actions/cache/restore@v5":
            # The newest entry with the prefix is restored.
            for key in [key for key in self.run.caches if key.startswith(given["restore-keys"]) and not fails][-1:]:
                shutil.copytree(self.run.caches[key], given["path"], dirs_exist_ok=True)
        elif uses == "actions/cache/save@v5":
            # An entry cannot be replaced.
            if not fails:
                self.run.caches.setdefault(given["key"], shutil.copytree(given["path"], self.directory / "saved cache"))
        else:
            assert uses == "actions/setup-java@v5", f"{uses} has no stand-in"
        return int(fails)
