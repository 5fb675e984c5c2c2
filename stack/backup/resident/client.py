#!/usr/bin/python3 -IS
"""Runs a Barman command in the resident process (server.py), which has its libraries loaded.

This file is mounted under the command's name, ahead of the real command on PATH. The first call starts the server.
Until the request is sent, any failure makes this process execute the real command, so a command never runs twice.
Every call pays for the imports here: keep them few.
"""

import marshal
import os
import signal
import socket
import struct
import sys
import time
import zlib
from contextlib import suppress

# Python, the C library and boto3 read these as they load, so each set of values needs its own server.
# The server gets no other variables, and therefore holds no credentials.
STARTUP_VARIABLES = (b"PYTHON", b"LANG", b"LC_", b"TZ", b"HOME", b"LD_", b"OPENSSL_", b"BOTO_")
FORWARDED_SIGNALS = (signal.SIGHUP, signal.SIGINT, signal.SIGQUIT, signal.SIGTERM, signal.SIGUSR1, signal.SIGUSR2, signal.SIGALRM)
# Long enough for the server to load Barman on a busy node.
SERVER_TIMEOUT_SECONDS = 10
SIGNAL_CHECK_SECONDS = 0.5
COMMAND_NOT_FOUND = 127
WAL_NOT_FOUND = 1
SEGMENT_NAME_LENGTH = 24
TIMELINE_LENGTH = 8
# Longer than a failover. A standby that still cannot stream after this time falls back to the archive.
PREFER_STREAMING_SECONDS = 120


def was_just_streaming(segment: str, destination: str) -> bool:
    """Whether a standby asks the archive for the rest of the WAL segment that it was receiving from its primary.

    A former primary archives that segment with records that its successor never had. A standby that replays them can never follow
    the successor (docs/aeterna/findings.md). If the archive seems to lack the segment, the standby streams the rest from the primary.
    The same applies to that segment on the successor's timeline: commits wait for this standby, and a query would delay it.
    """
    directory, name = os.path.split(destination)
    if name != "RECOVERYXLOG" or len(segment) != SEGMENT_NAME_LENGTH:
        return False
    try:
        previous = f"{int(segment[:TIMELINE_LENGTH], 16) - 1:08X}{segment[TIMELINE_LENGTH:]}"
    except ValueError:
        return False
    return any(is_recent(os.path.join(directory, file)) for file in (segment, previous))


def is_recent(path: str) -> bool:
    try:
        return time.time() - os.stat(path).st_mtime < PREFER_STREAMING_SECONDS
    except OSError:
        return False


def has_history(file: str, destination: str) -> bool:
    """Whether PostgreSQL asks for a timeline's history that it already has. Such a file never changes, and it then reads its own."""
    directory, name = os.path.split(destination)
    return name == "RECOVERYHISTORY" and os.path.isfile(os.path.join(directory, file))


def find_real_command(name: str) -> str | None:
    for directory in os.get_exec_path():
        path = os.path.join(directory, name)
        if os.path.isfile(path) and os.access(path, os.X_OK) and not os.path.samefile(path, __file__):
            return path
    return None


def interpreter_of(script: str) -> str:
    """Returns the Python that has Barman installed: in upstream's image, that of a virtual environment."""
    with open(script, "rb") as file:
        line = os.fsdecode(file.readline(256)).strip()
    if not line.startswith("#!/") or " " in line or not os.path.basename(line).startswith("python"):
        raise ValueError(f"{script} does not name a Python interpreter")
    return line.removeprefix("#!")


def start_server(address: str, command: list[str], environment: dict[bytes, bytes]) -> None:
    """Binds the socket here and hands it over, so that concurrent calls start one server and queue while it loads."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as listener:
        try:
            listener.bind(address)
        except OSError:
            return
        listener.listen()
        os.posix_spawn(
            command[0],
            command,
            environment,
            # The plugin reads a command's output to its end: the server must not keep these pipes open.
            file_actions=[
                (os.POSIX_SPAWN_DUP2, listener.fileno(), 0),
                (os.POSIX_SPAWN_OPEN, 1, os.devnull, os.O_WRONLY, 0),
                (os.POSIX_SPAWN_DUP2, 1, 2),
            ],
            # Signals to the caller's process group must not reach the server. Some builds of Python lack setsid.
            setpgroup=0,
            setsigmask=(),
            setsigdef=FORWARDED_SIGNALS,
        )


def ensure_server(script: str) -> str:
    """Starts the server unless it runs, and returns its address without waiting for it."""
    # The kubelet puts a changed ConfigMap into a new directory, so the resolved path also identifies the server's version.
    command = [interpreter_of(script), os.path.join(os.path.dirname(os.path.realpath(__file__)), "server.py")]
    environment = {name: value for name, value in sorted(os.environb.items()) if name.startswith(STARTUP_VARIABLES)}
    # An abstract socket needs no writable directory and leaves nothing behind when the container is killed.
    address = f"\0barman-resident-{zlib.crc32(repr((os.geteuid(), command, environment)).encode()):08x}"
    start_server(address, command, environment)
    return address


def connect(script: str) -> socket.socket:
    connection = socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET)
    connection.settimeout(SERVER_TIMEOUT_SECONDS)
    connection.connect(ensure_server(script))
    # The whole pod shares abstract sockets. A process in another container has no PID here.
    pid, uid, _ = struct.unpack("iII", connection.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))
    if pid == 0 or uid != os.geteuid():
        raise PermissionError("the server belongs to another user or container")
    return connection


def send_signal(pid: int, number: int) -> None:
    with suppress(ProcessLookupError):
        os.kill(pid, number)


def submit(script: str) -> tuple[socket.socket, int]:
    """Asks the server to start the command. Returns the connection and the PID of the process that runs it."""
    # If a standard stream is closed, the socket would take its number.
    for stream in range(3):
        os.fstat(stream)
    connection = connect(script)
    worker = int(connection.recv(32))
    umask = os.umask(0)
    os.umask(umask)
    request = marshal.dumps(([script, *sys.argv[1:]], dict(os.environb), umask))
    descriptors = [0, 1, 2, os.open(".", os.O_PATH)]
    # A signal waits until it is clear which process it is meant for.
    mask = signal.pthread_sigmask(signal.SIG_BLOCK, FORWARDED_SIGNALS)
    try:
        socket.send_fds(connection, [request], descriptors)
        for number in FORWARDED_SIGNALS:
            if signal.getsignal(number) != signal.SIG_IGN:
                signal.signal(number, lambda received, _: send_signal(worker, received))
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, mask)
    return connection, worker


def wait(connection: socket.socket, worker: int) -> int:
    """Returns the command's exit code, or the negated number of the signal that ended it."""
    # Python runs a signal handler only between system calls, so a signal just before an endless wait would never be forwarded.
    connection.settimeout(SIGNAL_CHECK_SECONDS)
    try:
        while True:
            with suppress(TimeoutError):
                return int(connection.recv(32))
    except (OSError, ValueError):
        # The server died, so the outcome is unknown. The caller may retry, and the command must not still be running then.
        send_signal(worker, signal.SIGKILL)
        return -signal.SIGKILL


def main() -> None:
    name = os.path.basename(sys.argv[0])
    script = find_real_command(name)
    if script is None:
        print(f"{name}: command not found", file=sys.stderr)
        sys.exit(COMMAND_NOT_FOUND)
    if name == "barman-cloud-wal-restore" and len(sys.argv) > 2 and (was_just_streaming(*sys.argv[-2:]) or has_history(*sys.argv[-2:])):
        # A restarted standby makes only such calls. It would otherwise load Barman during the next failover.
        with suppress(OSError, ValueError):
            ensure_server(script)
        print(f"{name}: {sys.argv[-2]} is left to pg_wal or streaming replication", file=sys.stderr)
        sys.exit(WAL_NOT_FOUND)
    try:
        connection, worker = submit(script)
    except (OSError, ValueError):
        os.execv(script, [script, *sys.argv[1:]])
    code = wait(connection, worker)
    if code < 0:
        if -code != signal.SIGKILL:
            signal.signal(-code, signal.SIG_DFL)
        signal.raise_signal(-code)
    sys.exit(code)


if __name__ == "__main__":
    main()
