"""The NetworkPolicies of copies and drills. Pure."""
