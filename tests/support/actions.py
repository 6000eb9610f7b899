"""Names for the actions of a plan in assertions."""

from common.control.plan import Action, Call


def action_name(action: Action) -> str:
    """The printed name of a call, or `Apply` or `Delete`."""
    return action.printed_name if isinstance(action, Call) else type(action).__name__
