"""An application's checks in `triad doctor`."""

lazy from common.cli.doctor.findings import Check as Check
lazy from common.cli.doctor.findings import Finding as Finding
lazy from common.cli.doctor.findings import join_first as join_first
lazy from common.cli.doctor.operators import Installation as Installation
lazy from common.cli.doctor.operators import deployment_name as deployment_name
lazy from common.cli.doctor.operators import installations as installations
lazy from common.cli.doctor.permissions import Account as Account
lazy from common.cli.doctor.permissions import Permission as Permission
lazy from common.cli.doctor.permissions import denied_permissions as denied_permissions
lazy from common.cli.doctor.permissions import describe_permissions as describe_permissions
lazy from common.cli.doctor.permissions import describe_scope as describe_scope
lazy from common.cli.doctor.permissions import permissions as permissions
lazy from common.cli.doctor.profile import Alerts as Alerts
lazy from common.cli.doctor.profile import Profile as Profile
lazy from common.cli.doctor.profile import profile_of as profile_of
lazy from common.cli.doctor.secrets import selected_keys as selected_keys
lazy from common.cli.doctor.survey import Namespace as Namespace
lazy from common.cli.doctor.survey import Reads as Reads
lazy from common.cli.doctor.survey import Survey as Survey
lazy from common.cli.doctor.survey import Unreadable as Unreadable
lazy from common.cli.doctor.survey import all_containers as all_containers
lazy from common.cli.doctor.survey import all_fields as all_fields
lazy from common.cli.doctor.survey import guarded as guarded
lazy from common.cli.doctor.survey import inflate as inflate
lazy from common.cli.doctor.survey import name_of as name_of
lazy from common.cli.doctor.survey import owns as owns

# isort: split
# Supporting types
lazy from common.cli.doctor.findings import Result as Result
