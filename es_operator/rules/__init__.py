"""Pure rules that turn an observation into a plan. analyze.py defines their order."""
