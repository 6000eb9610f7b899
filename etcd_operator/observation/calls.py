"""The calls that a plan can contain, and the individual changes to users and roles."""

from __future__ import annotations

from msgspec import Struct

from common.control.plan import Call
from etcd_operator.observation.auth import Grant
from etcd_operator.observation.members import Alarm


class AddLearner(Call, frozen=True):
    """Add a member without a vote for a pod whose volume is new."""

    pod: str
    url: str


class PromoteMember(Call, frozen=True):
    """Give a learner that has caught up its vote."""

    pod: str
    id: int


class RemoveMember(Call, frozen=True):
    """Take a member out of the list for good."""

    pod: str
    id: int
    lost: bool = False
    """Only while it does not answer: it is taken out because its data is gone."""
    unstarted: bool = False
    """Only while it has not joined: somebody else added it, and it never came."""
    spoiled: bool = False
    """Only while its data or its volume cannot be used, and the others that are sound can decide."""


class MoveLeader(Call, frozen=True):
    """Hand the leadership over, so that no election interrupts the clients."""

    from_id: int
    to_id: int
    to_pod: str


class EnableDowngrade(Call, frozen=True):
    """Have the members speak a lower minor with each other, and bring their data into its form."""

    major: int
    minor: int


class CancelDowngrade(Call, frozen=True):
    """Let the members agree on the highest minor again that all of them know."""

    major: int
    minor: int
    """What the downgrade led to."""


class TurnLog(Call, frozen=True):
    """Have the raft log go on to an index, by entries that mean nothing."""

    until: int


class RestartMember(Call, frozen=True):
    """Delete a member's pod, so that it comes back from the present template."""

    pod: str
    uid: str
    id: int


class SetSecretOwner(Call, frozen=True):
    """Add or remove the resource as the owner of a Secret."""

    secret: str
    resource_version: str
    owned: bool


class CareCall(Call, frozen=True):
    """What care.act carries out."""


class Compact(CareCall, frozen=True):
    """Forget the history before a revision, to make room."""

    revision: int


class Defragment(CareCall, frozen=True):
    """Rewrite one member's database without its holes; the member serves nobody meanwhile."""

    pod: str
    id: int


class ConfirmNoVolume(CareCall, frozen=True):
    """A live look that changes nothing: no member ever had a volume."""

    stateful_set: str
    """Its UID; empty where there is to be none."""


class ConfirmNothingLeft(CareCall, frozen=True):
    """A live read that changes nothing: there is no member list, StatefulSet or PVC of an earlier cluster."""


class ConfirmClaimsStay(CareCall, frozen=True):
    """A live read that changes nothing: the PVCs of these pods are not being deleted."""

    pods: tuple[str, ...]


class Disarm(CareCall, frozen=True):
    """Clear an alarm whose cause is mended."""

    alarm: Alarm


class RestoreCall(Call, frozen=True):
    """One of them."""


class ConfirmRestore(RestoreCall, frozen=True):
    """Nothing is known of this restore yet, and no other one is under way."""

    id: str


class ConfirmStopped(RestoreCall, frozen=True):
    """No pod is wanted, and none is left but a minority on dead nodes."""

    id: str


class ConfirmLoss(RestoreCall, frozen=True):
    """The new volumes of these voters are empty, no quorum answers, and stopping the pods releases no PVC."""

    lost: tuple[str, ...]


class ConfirmVolume(RestoreCall, frozen=True):
    """The survivor's claim is the one that it was chosen for."""

    pod: str
    uid: str


class AuthCall(Call, frozen=True):
    """What auth.effects carries out."""


class MakeRootPassword(AuthCall, frozen=True):
    """Make up a password for root, where there is none."""

    secret: str


class ChangeAuth(AuthCall, frozen=True):
    """Make users and roles as they are wanted. The differences are taken anew right before."""

    differences: tuple[str, ...]
    """As they were seen, in words."""


class AuthChange(Struct, frozen=True, tag=True):
    """One call of etcd's API."""


class AddRole(AuthChange, frozen=True):
    """A role that may do nothing yet."""

    role: str


class Allow(AuthChange, frozen=True):
    """One more range of keys for a role, or another access to it."""

    role: str
    grant: Grant


class Forbid(AuthChange, frozen=True):
    """One range of keys less."""

    role: str
    grant: Grant


class AddUser(AuthChange, frozen=True):
    """A user; his password is read when the call is made."""

    user: str


class SetPassword(AuthChange, frozen=True):
    """Another password, from the Secret as it is now."""

    user: str


class GiveRole(AuthChange, frozen=True):
    """One more role for a user."""

    user: str
    role: str


class TakeRole(AuthChange, frozen=True):
    """One role less."""

    user: str
    role: str


class DeleteUser(AuthChange, frozen=True):
    """Only one that the operator made."""

    user: str


class DeleteRole(AuthChange, frozen=True):
    """Only one that the operator made."""

    role: str


class Enable(AuthChange, frozen=True):
    """Check from now on who is asking."""


class Disable(AuthChange, frozen=True):
    """Let everybody do everything."""
