# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

"""A name server for lab nodes: `python3 name_server.py ADDRESS PORT [ANSWER]`.

It denies names under .invalid, and all names if it has no answer.
"""

from __future__ import annotations

import socket
import struct
import sys
import threading

NO_ERROR, NXDOMAIN = 0x8180, 0x8183


def respond(query: bytes, answer: str) -> bytes:
    question = query[12 : query.index(0, 12) + 5]
    exists = bool(answer) and b"\x07invalid\0" not in question
    has_answer = exists and question[-4:-2] == b"\0\1"
    header = query[:2] + struct.pack("!5H", NO_ERROR if exists else NXDOMAIN, 1, has_answer, 0, 0)
    record = struct.pack("!3HIH", 0xC00C, 1, 1, 1, 4)
    return header + question + (record + socket.inet_aton(answer) if has_answer else b"")


def serve_tcp(address: str, port: str, answer: str) -> None:
    def converse(connection: socket.socket) -> None:
        with connection, connection.makefile("rb") as stream:
            while length := stream.read(2):
                response = respond(stream.read(int.from_bytes(length, "big")), answer)
                connection.sendall(struct.pack("!H", len(response)) + response)

    with socket.create_server((address, int(port))) as server:
        while True:
            threading.Thread(target=converse, args=(server.accept()[0],), daemon=True).start()


def serve(address: str, port: str, answer: str = "") -> None:
    threading.Thread(target=serve_tcp, args=(address, port, answer), daemon=True).start()
    with socket.socket(type=socket.SOCK_DGRAM) as server:
        server.bind((address, int(port)))
        while True:
            query, client = server.recvfrom(4096)
            server.sendto(respond(query, answer), client)


if __name__ == "__main__":
    serve(*sys.argv[1:])
