"""Pure rules that apply to all kinds of servers."""
