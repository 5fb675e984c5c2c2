"""Stands in for systems outside the testbed. Usage: outside.py ADDRESS PORT...

It prints the first line that arrives on each TCP connection, and resolves every DNS name to ADDRESS.
"""

import socket
import sys
import threading


def listen(address: str, port: int) -> None:
    with socket.create_server((address, port)) as server:
        while True:
            connection, _ = server.accept()
            with connection:
                line = connection.recv(100).split(b"\n")[0]
                print(port, "TLS" if line.startswith(b"\x16") else line.decode(errors="replace"), flush=True)


def resolve(address: str) -> None:
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as server:
        server.bind((address, 53))
        while True:
            query, client = server.recvfrom(512)
            question = query[12 : query.index(0, 12) + 5]
            record = bytes.fromhex("c00c 0001 0001 0000001e 0004") + socket.inet_aton(address)
            records = [record] if question.endswith(bytes.fromhex("0001 0001")) else []
            header = query[:2] + bytes([0x81, 0x80, 0, 1, 0, len(records), 0, 0, 0, 0])
            server.sendto(header + question + b"".join(records), client)


for number in sys.argv[2:]:
    if number == "53":
        threading.Thread(target=resolve, args=(sys.argv[1],)).start()
    else:
        threading.Thread(target=listen, args=(sys.argv[1], int(number))).start()
