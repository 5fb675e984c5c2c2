"""Keeps Barman and boto3 loaded, and forks a worker for each call of client.py.

Standard input is the listening socket. A call is three messages:

1. worker to client: its PID;
2. client to worker: arguments, environment and umask, with descriptors for the standard streams and the working directory;
3. server to client: the exit code, or the negated number of the signal that ended the worker.

The worker runs the real command's script unchanged. Calls share no session, connection or credentials.
"""

import atexit
import gc
import importlib
import marshal
import os
import runpy
import select
import signal
import socket
import struct
import sys
from contextlib import suppress

# The two commands, and what they import only once they run.
MODULES = ("barman.clients.cloud_walarchive", "barman.clients.cloud_walrestore", "barman.cloud_providers.aws_s3", "encodings.idna")
# More than the kernel lets a client send in one message.
MAX_REQUEST_BYTES = 1 << 22
OBSOLETE_CHECK_MILLISECONDS = 60_000


def preload() -> None:
    for module in MODULES:
        importlib.import_module(module)
    preload_s3_models()
    # Otherwise each worker's garbage collector would visit, and so copy, every page.
    gc.collect()
    gc.freeze()


def preload_s3_models() -> None:
    """Parses the JSON files that describe S3, which every new boto3 session would read again."""
    import boto3
    from botocore.loaders import JSONFileLoader

    load_file = JSONFileLoader.load_file
    paths: list[str] = []
    parsed: dict[str, object] = {}

    def record(loader: JSONFileLoader, path: str) -> object:
        paths.append(path)
        return load_file(loader, path)

    def take(loader: JSONFileLoader, path: str) -> object:
        # A session modifies what it loads, so each copy is handed out once.
        return parsed.pop(path) if path in parsed else load_file(loader, path)

    JSONFileLoader.load_file = record
    # This sends no request. Explicit keys keep boto3 from searching for credentials.
    boto3.Session(aws_access_key_id="unused", aws_secret_access_key="unused").resource("s3")
    parsed.update({path: load_file(JSONFileLoader(), path) for path in paths})
    JSONFileLoader.load_file = take


def is_trusted(connection: socket.socket) -> bool:
    """The whole pod shares abstract sockets. A process in another container has no PID here."""
    pid, uid, _ = struct.unpack("iII", connection.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))
    return bool(pid != 0 and uid == os.geteuid())


def reap(workers: dict[int, socket.socket]) -> None:
    while workers:
        pid, status = os.waitpid(-1, os.WNOHANG)
        if pid == 0:
            return
        with workers.pop(pid) as connection, suppress(OSError):
            connection.send(b"%d" % os.waitstatus_to_exitcode(status))


def serve(listener: socket.socket) -> socket.socket:
    """Returns only in a worker, with the connection to its client."""
    workers: dict[int, socket.socket] = {}
    killed: set[int] = set()
    wakeup_read, wakeup_write = os.pipe2(os.O_NONBLOCK | os.O_CLOEXEC)
    signal.set_wakeup_fd(wakeup_write)
    signal.signal(signal.SIGCHLD, lambda *_: None)
    while True:
        poll = select.poll()
        poll.register(listener, select.POLLIN)
        poll.register(wakeup_read, select.POLLIN)
        for pid in workers.keys() - killed:
            poll.register(workers[pid], select.POLLHUP)
        ready = dict(poll.poll(OBSOLETE_CHECK_MILLISECONDS))
        # A client cannot forward SIGKILL: its closed connection stands for it.
        for pid, connection in workers.items():
            if connection.fileno() in ready:
                os.kill(pid, signal.SIGKILL)
                killed.add(pid)
        if wakeup_read in ready:
            os.read(wakeup_read, 4096)
            reap(workers)
            killed &= workers.keys()
        if listener.fileno() in ready:
            connection, _ = listener.accept()
            if not is_trusted(connection):
                connection.close()
            elif pid := os.fork():
                workers[pid] = connection
            else:
                break
        # Once the ConfigMap has changed, clients use a new server.
        if not workers and not os.path.exists(__file__):
            sys.exit()
    signal.set_wakeup_fd(-1)
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    os.close(wakeup_read)
    os.close(wakeup_write)
    for inherited in (listener, *workers.values()):
        inherited.close()
    return connection


def adopt(connection: socket.socket) -> None:
    """Makes this process look as if the client's parent had started it."""
    with connection:
        connection.send(b"%d" % os.getpid())
        request, descriptors, _, _ = socket.recv_fds(connection, MAX_REQUEST_BYTES, 4)
    sys.argv, environment, umask = marshal.loads(request)
    *streams, directory = descriptors
    for number, stream in enumerate(streams):
        os.dup2(stream, number)
    os.fchdir(directory)
    for descriptor in descriptors:
        os.close(descriptor)
    os.umask(umask)
    os.environb.clear()
    os.environb.update(environment)
    sys.path[0] = os.path.dirname(os.path.realpath(sys.argv[0]))


def exit_without_teardown(codes: list[int]) -> None:
    """Skips unloading the modules, which would take a third of a call. Threads and other exit handlers have ended by now."""
    if codes:
        gc.collect()
        sys.stdout.flush()
        sys.stderr.flush()
        os._exit(codes[0])


def main() -> None:
    codes: list[int] = []
    # Exit handlers run in reverse order: this one is registered before any library is imported.
    atexit.register(exit_without_teardown, codes)
    listener = socket.socket(fileno=os.dup(0))
    # Standard output is the null device. Descriptor 0 stays occupied, so that none received from a client gets that number.
    os.dup2(1, 0)
    os.chdir("/")
    preload()
    adopt(serve(listener))
    try:
        runpy.run_path(sys.argv[0], run_name="__main__")
    except SystemExit as end:
        if end.code is None or isinstance(end.code, int):
            codes.append(end.code or 0)
        raise


if __name__ == "__main__":
    main()
