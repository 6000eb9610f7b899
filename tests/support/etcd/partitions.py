"""A real etcd cluster whose peer traffic passes through relays, which can discard one direction of it."""

from tests.support.etcd.ensemble import Ensemble
from tests.support.relay import Relay


class RelayedEnsemble(Ensemble):
    def __init__(self, folder, module):
        super().__init__(folder, module)
        self._relays = {}

    def peer_url(self, address):
        if address not in self._relays:
            self._relays[address] = Relay(address, self.peer_port)
        return f"http://127.0.0.1:{self._relays[address].port}"

    def mute(self, address):
        """Discard the Raft messages that a member sends. It still receives those of the others.

        A member sends on the streams that its peers have opened, and falls back to POST requests (etcd, rafthttp).
        """
        sender = f"X-Server-From: {self.member_id(address)}".encode()
        for relay in self._relays.values():
            relay.discards_request = lambda data: data.startswith(b"POST /raft") and sender in data
        self._relays[address].discards_response = lambda data: True

    def stop_replication(self):
        """Discard the Raft messages of all new connections. A joining member can still read the member list."""
        for address in (*self.members, f"127.0.0.{len(self.members) + 1}"):
            self.peer_url(address)
            self._relays[address].discards_request = lambda data: data.startswith((b"GET /raft", b"POST /raft"))

    def heal(self):
        for relay in self._relays.values():
            relay.discards_request = relay.discards_response = lambda data: False
            relay.cut()

    def stop(self):
        super().stop()
        for relay in self._relays.values():
            relay.close()
