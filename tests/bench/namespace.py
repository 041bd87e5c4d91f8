"""Run inside a new network namespace: makes its one network device, and keeps the namespace alive.

The arguments are its address and the peer's. Standard input is a Unix socket, over which the parent
gets the device and a listening socket. The process ends when the parent closes that socket.
"""

from __future__ import annotations

import fcntl
import os
import socket
import struct
import subprocess
import sys

DEVICE = "line"
TUNSETIFF = 0x400454CA
IFF_TUN = 0x0001
IFF_NO_PI = 0x1000
"""Source of all three: linux/if_tun.h."""


def main(address: str, peer_address: str) -> None:
    device = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK)
    fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH22x", DEVICE.encode(), IFF_TUN | IFF_NO_PI))
    for arguments in (
        "link set lo up",
        f"address add {address} peer {peer_address} dev {DEVICE}",
        f"link set {DEVICE} up",
    ):
        command = ["ip", *arguments.split()]
        subprocess.run(command, check=True)
    with socket.create_server((address, 0)) as listener, socket.socket(fileno=0) as parent:
        socket.send_fds(parent, [b"ready"], [device, listener.fileno()])
        parent.recv(1)


if __name__ == "__main__":
    main(*sys.argv[1:])
