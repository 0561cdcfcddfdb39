"""Elections (§5.2) by a server that sets no timers: it looks at its clock every 10 ms.

With the argument `votes-twice`, it votes for every candidate.
"""
import json
import random
import sys


class Server:
    def __init__(self, start):
        self.me, self.voters = start["server"], start["voters"]
        self.chance = random.Random(f"{start['seed']} {self.me} {start['starts']}")
        self.term, self.vote = start["disk"].get("state", {"opaque": [0, None]})["opaque"]
        self.role, self.now = "follower", start["now"]
        self.wait()

    def wait(self):
        self.due = self.now + self.chance.randrange(150, 300)

    def send(self, receivers, kind):
        message = {"type": kind, "term": self.term, "about": "x" * 120, "opaque": f"sealed by {self.me}"}
        self.effects += [{"type": "send", "to": to, "message": message} for to in receivers if to != self.me]

    def campaign(self):
        self.role, self.term, self.vote, self.votes = "candidate", self.term + 1, self.me, {self.me}
        self.wait()
        self.send(self.voters, "vote")

    def beat(self):
        self.role, self.due = "leader", self.now + 50
        self.send(self.voters, "append")

    def receive(self, sender, message):
        assert message["opaque"] == f"sealed by {sender}"
        if message["term"] < self.term:
            return self.send([sender], "append-reply")
        if message["term"] > self.term:
            self.role, self.term, self.vote = "follower", message["term"], None
            self.wait()
        if message["type"] == "append":
            self.role = "follower"
            self.wait()
        elif message["type"] == "vote" and (self.vote in (None, sender) or "votes-twice" in sys.argv):
            print(f"\033[32m{self.me} likes {sender}\033[0m", file=sys.stderr, flush=True)
            self.vote = sender
            self.send([sender], "vote-reply")
        elif message["type"] == "vote-reply" and self.role == "candidate":
            self.votes.add(sender)
            if 2 * len(self.votes) > len(self.voters):
                self.beat()

    def step(self, input):
        assert input["now"] >= (self.wake if input["type"] == "wake" else self.now)
        self.now, self.effects, stored = input["now"], [], [self.term, self.vote]
        is_due = input["type"] == "wake" and self.now >= self.due
        if input["type"] == "message":
            self.receive(input["from"], input["message"])
        elif is_due and self.role == "leader":
            self.beat()
        elif is_due or input["type"] == "timeout":
            self.campaign()
        if stored != [self.term, self.vote]:
            self.effects.insert(0, {"type": "write", "data": {"state": {"term": self.term, "opaque": [self.term, self.vote]}}})
        self.wake = (self.now // 10 + 1) * 10
        answer = {"effects": self.effects, "role": self.role, "term": self.term, "vote": self.vote, "wake": self.wake}
        return {**answer, "supports": ["clock", "timeout", "restart"]} if input["type"] == "start" else answer


for line in sys.stdin:
    input = json.loads(line)
    if input["type"] == "start":
        server = Server(input)
    print(json.dumps(server.step(input)), flush=True)
