"""The resident Barman, run as the plugin runs it: a call through the client must behave like the real command.

The real command here is a script that each test writes, and Barman's modules are empty. boto3 is the real one.
"""

import os
import select
import shutil
import signal
import subprocess
import sys
import tempfile
import textwrap
import time
import unittest
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

SOURCE = Path(__file__).parents[3] / "stack/backup/resident"
COMMAND = "barman-cloud-wal-restore"
TIMEOUT_SECONDS = 60
PRELUDE = """\
import os, signal, sys, time
resident = "barman.clients.cloud_walrestore" in sys.modules
"""
# Short sleeps: a signal that arrives just before one is handled only after it.
SLEEPS = "print(os.getpid(), flush=True); [time.sleep(0.1) for _ in range(6000)]"


def is_running(pid: int) -> bool:
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    except FileNotFoundError, ProcessLookupError:
        return False


@unittest.skipUnless(sys.platform == "linux", "the sidecar runs on Linux")
class ResidentBarmanTest(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.real = self.root / "bin" / COMMAND
        self.real.parent.mkdir()
        self.client = self.root / "projected" / COMMAND
        self.client.parent.mkdir()
        # The machine's Python need not be where the images have theirs.
        self.client.write_text((SOURCE / "client.py").read_text().replace("/usr/bin/python3", sys.executable, 1))
        self.client.chmod(0o555)
        shutil.copy(SOURCE / "server.py", self.client.parent)
        for module in ("clients/cloud_walarchive", "clients/cloud_walrestore", "cloud_providers/aws_s3"):
            file = self.root / f"lib/barman/{module}.py"
            file.parent.mkdir(parents=True, exist_ok=True)
            file.touch()
        # Each server records its PID, so that the test can count and stop them.
        (self.root / "servers").touch()
        (self.root / "lib/barman/__init__.py").write_text(
            f"import os\nwith open({str(self.root / 'servers')!r}, 'a') as file: print(os.getpid(), file=file)\n"
        )
        self.addCleanup(self.stop_servers)
        self.environment = {
            "PATH": f"{self.client.parent}:{self.real.parent}",
            "PYTHONPATH": os.pathsep.join([str(self.root / "lib"), *sys.path[1:]]),
            "HOME": str(self.root),
            "LANG": "C.UTF-8",
        }

    def servers(self) -> list[int]:
        return [int(pid) for pid in (self.root / "servers").read_text().split()]

    def stop_servers(self) -> None:
        for pid in filter(is_running, self.servers()):
            with suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
            self.assert_ends(pid)

    def install(self, code: str) -> None:
        self.real.write_text(f"#!{sys.executable}\n{PRELUDE}{textwrap.dedent(code)}\n")
        self.real.chmod(0o755)

    def call(self, *arguments: str, program: Path | None = None, **variables: str) -> tuple[int, bytes, bytes]:
        done = subprocess.run(
            [program or self.client, *arguments],
            env=self.environment | variables,
            input=b"input",
            capture_output=True,
            cwd=self.root / "lib",
            umask=0o027,
            # A shell's background job inherits an ignored SIGINT. The plugin's commands do not.
            preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
            timeout=TIMEOUT_SECONDS,
        )
        return done.returncode, done.stdout, done.stderr

    def start(self, before: Callable[[], object] | None = None) -> tuple[subprocess.Popen[bytes], int]:
        """Returns the client and the first number that the command prints."""
        client = subprocess.Popen([self.client], env=self.environment, stdout=subprocess.PIPE, stderr=subprocess.PIPE, preexec_fn=before)
        self.enterContext(client)
        self.addCleanup(client.kill)
        assert client.stdout
        self.assertTrue(select.select([client.stdout], [], [], TIMEOUT_SECONDS)[0])
        return client, int(client.stdout.readline())

    def assert_ends(self, pid: int) -> None:
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while is_running(pid) and time.monotonic() < deadline:
            time.sleep(0.01)
        self.assertFalse(is_running(pid))

    def test_only_a_streamed_segment_or_a_known_history_is_withheld(self) -> None:
        self.install("print('restored')")
        streamed, old, missing = (f"00000001000000000000000{number}" for number in "ABC")
        for name in (streamed, old, "00000002.history"):
            (self.root / name).touch()
        os.utime(self.root / old, (0, time.time() - 130))
        for name, destination, expected in (
            (streamed, "RECOVERYXLOG", (1, b"")),
            ("00000002" + streamed[8:], "RECOVERYXLOG", (1, b"")),
            ("00000002" + old[8:], "RECOVERYXLOG", (0, b"restored\n")),
            (old, "RECOVERYXLOG", (0, b"restored\n")),
            (missing, "RECOVERYXLOG", (0, b"restored\n")),
            ("00000002.history", "RECOVERYHISTORY", (1, b"")),
            ("00000003.history", "RECOVERYHISTORY", (0, b"restored\n")),
            (streamed, streamed, (0, b"restored\n")),  # pg_rewind
        ):
            with self.subTest(name=name, destination=destination):
                self.assertEqual(self.call("s3://backups", "server", name, str(self.root / destination))[:2], expected)

    def test_a_withheld_file_loads_barman_for_later_calls(self) -> None:
        self.install("print('restored')")
        (self.root / "00000002.history").touch()
        self.assertEqual(self.call("00000002.history", str(self.root / "RECOVERYHISTORY"))[0], 1)
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while not self.servers() and time.monotonic() < deadline:
            time.sleep(0.01)
        self.assertEqual(len(self.servers()), 1)

    def test_concurrent_calls_share_one_server(self) -> None:
        self.install("print(resident)")
        clients = [subprocess.Popen([self.client], env=self.environment, stdout=subprocess.PIPE) for _ in range(3)]
        self.assertEqual([client.communicate(timeout=TIMEOUT_SECONDS)[0] for client in clients], [b"True\n"] * 3)
        self.assertEqual(self.call(), (0, b"True\n", b""))
        self.assertEqual(len(self.servers()), 1)

    def test_a_call_sees_what_the_real_command_sees(self) -> None:
        self.install("""
            import atexit, threading
            print(__name__, ascii(sys.argv), sys.path[0], sorted(os.environb.items()), os.getcwd(), os.umask(0), sys.stdin.read())
            print(sorted(os.listdir("/proc/self/fd")), signal.pthread_sigmask(signal.SIG_BLOCK, []))
            print([signal.getsignal(number) for number in (signal.SIGINT, signal.SIGTERM, signal.SIGCHLD, signal.SIGPIPE)])
            print("é" * 100_000, file=sys.stderr)
            atexit.register(print, "at exit")
            threading.Timer(0.1, print, ["from a thread"]).start()
            sys.exit()
        """)
        arguments = ("two words", "", "\udcff")
        expected = self.call(*arguments, program=self.real, AWS_REGION="a=b\nc")
        self.assertTrue(expected[1].endswith(b"from a thread\nat exit\n"), expected[1])
        self.assertEqual(self.call(*arguments, AWS_REGION="a=b\nc"), expected)

    def test_exit_codes_are_the_commands(self) -> None:
        self.install("sys.exit(int(sys.argv[1]))")
        self.assertEqual([self.call(str(code))[0] for code in (0, 1, 2, 4, 255)], [0, 1, 2, 4, 255])

    def test_a_file_left_open_is_flushed(self) -> None:
        self.install("file = open('segment', 'w'); file.write('wal'); sys.exit(0)")
        self.assertEqual(self.call()[0], 0)
        self.assertEqual((self.root / "lib/segment").read_text(), "wal")

    def test_an_uncaught_exception_is_printed(self) -> None:
        self.install("raise RuntimeError('no bucket')")
        code, _, errors = self.call()
        self.assertEqual((code, errors.splitlines()[-1]), (1, b"RuntimeError: no bucket"))

    def test_credentials_belong_to_one_call(self) -> None:
        self.install("""
            import boto3
            print(boto3.Session().get_credentials().access_key, os.environ.get("AWS_SESSION_TOKEN"))
        """)
        first = self.call(AWS_ACCESS_KEY_ID="first", AWS_SECRET_ACCESS_KEY="secret", AWS_SESSION_TOKEN="token")
        second = self.call(AWS_ACCESS_KEY_ID="second", AWS_SECRET_ACCESS_KEY="secret")
        self.assertEqual((first[1], second[1]), (b"first token\n", b"second None\n"))
        (server,) = self.servers()
        self.assertNotIn(b"AWS_", Path(f"/proc/{server}/environ").read_bytes())

    def test_a_session_does_not_read_the_s3_models_again(self) -> None:
        self.install("""
            import boto3
            opened = []
            sys.addaudithook(lambda event, arguments: event == "open" and opened.append(str(arguments[0])))
            s3 = boto3.Session(aws_access_key_id="a", aws_secret_access_key="b").resource("s3")
            print(s3.Bucket("wal").name, any(".json" in path for path in opened))
        """)
        self.assertEqual(self.call(program=self.real)[1], b"wal True\n")
        self.assertEqual(self.call()[1], b"wal False\n")

    def test_variables_read_at_startup_take_effect(self) -> None:
        self.install("print(resident, time.tzname[0])")
        self.assertEqual([self.call(TZ=zone)[1] for zone in ("AAA1", "BBB2")], [b"True AAA\n", b"True BBB\n"])

    def test_a_signal_ends_the_command_and_the_client(self) -> None:
        self.install(SLEEPS)
        for number in (signal.SIGTERM, signal.SIGINT, signal.SIGHUP, signal.SIGKILL):
            with self.subTest(number.name):
                client, worker = self.start(lambda: [signal.signal(one, signal.SIG_DFL) for one in (signal.SIGINT, signal.SIGHUP)])
                client.send_signal(number)
                self.assertEqual(client.wait(TIMEOUT_SECONDS), -number)
                self.assert_ends(worker)

    def test_the_command_can_handle_a_signal(self) -> None:
        self.install(f"signal.signal(signal.SIGTERM, lambda *_: sys.exit(7)); {SLEEPS}")
        client, _ = self.start()
        client.terminate()
        self.assertEqual(client.wait(TIMEOUT_SECONDS), 7)

    def test_an_ignored_signal_stays_ignored(self) -> None:
        self.install(SLEEPS)
        client, _ = self.start(lambda: signal.signal(signal.SIGHUP, signal.SIG_IGN))
        client.send_signal(signal.SIGHUP)
        client.terminate()
        self.assertEqual(client.wait(TIMEOUT_SECONDS), -signal.SIGTERM)

    def test_a_slow_call_does_not_delay_another(self) -> None:
        self.install(f"if len(sys.argv) == 1: {SLEEPS}")
        slow, _ = self.start()
        self.assertEqual(self.call("quick"), (0, b"", b""))
        self.assertIsNone(slow.poll())

    def test_a_server_that_dies_fails_its_calls_and_is_replaced(self) -> None:
        self.install(SLEEPS)
        client, worker = self.start()
        self.stop_servers()
        self.assertEqual(client.wait(TIMEOUT_SECONDS), -signal.SIGKILL)
        self.assert_ends(worker)
        self.install("print(resident)")
        self.assertEqual(self.call(), (0, b"True\n", b""))

    def test_a_server_ends_when_its_files_are_replaced(self) -> None:
        self.install("")
        self.call()
        (self.client.parent / "server.py").unlink()
        self.assertEqual(self.call(), (0, b"", b""))
        self.assert_ends(self.servers()[0])

    def test_the_real_command_runs_when_the_server_cannot_load(self) -> None:
        (self.root / "lib/barman/cloud_providers/aws_s3.py").unlink()
        self.install("print(resident, sys.argv[1], sys.stdin.read()); sys.exit(3)")
        self.assertEqual(self.call("wal"), (3, b"False wal input\n", b""))

    def test_the_real_command_runs_once_when_the_server_hangs(self) -> None:
        self.install("print(resident)")
        self.call()
        os.kill(self.servers()[0], signal.SIGSTOP)
        self.assertEqual(self.call(), (0, b"False\n", b""))
        os.kill(self.servers()[0], signal.SIGCONT)
        self.assertEqual(self.call(), (0, b"True\n", b""))

    def test_a_command_that_is_not_python_runs_directly(self) -> None:
        self.install("")
        self.real.write_text('#!/bin/sh\necho "$1"\n')
        self.assertEqual(self.call("wal"), (0, b"wal\n", b""))
        self.assertEqual(self.servers(), [])

    def test_a_missing_command_is_reported(self) -> None:
        self.assertEqual(self.call(), (127, b"", f"{COMMAND}: command not found\n".encode()))
