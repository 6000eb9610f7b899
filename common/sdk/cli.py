"""An application's part of the `triad` command."""

lazy from common.cli.api import Api as Api
lazy from common.cli.api import Object as Object
lazy from common.cli.backup.places import live_and_manifests as live_and_manifests
lazy from common.cli.clusters import is_ready as is_ready
lazy from common.cli.clusters import member_pods as member_pods
lazy from common.cli.connection.endpoint import Endpoint as Endpoint
lazy from common.cli.connection.endpoint import choose_pod as choose_pod
lazy from common.cli.connection.endpoint import deployed_stateful_set as deployed_stateful_set
lazy from common.cli.connection.endpoint import read_data as read_data
lazy from common.cli.connection.endpoint import read_endpoint as read_endpoint
lazy from common.cli.connection.resource import resource_in_effect as resource_in_effect
lazy from common.cli.errors import USAGE as USAGE
lazy from common.cli.errors import CommandError as CommandError
lazy from common.cli.features.application import IN_POD_TEMPLATE as IN_POD_TEMPLATE
lazy from common.cli.features.application import RESTARTED_AT as RESTARTED_AT
lazy from common.cli.features.backup import Backup as Backup
lazy from common.cli.features.backup import JobPod as JobPod
lazy from common.cli.features.backup import Place as Place
lazy from common.cli.features.backup import RestoreRequest as RestoreRequest
lazy from common.cli.features.backup import Row as Row
lazy from common.cli.features.backup import Subject as Subject
lazy from common.cli.features.backup import destination_fields as destination_fields
lazy from common.cli.features.cluster import Cluster as Cluster
lazy from common.cli.features.status import Facts as Facts
lazy from common.cli.features.status import Summary as Summary
lazy from common.cli.features.status import known_facts as known_facts
lazy from common.cli.features.values import mappings as mappings
lazy from common.cli.features.values import value as value
lazy from common.cli.migration import Migration as Migration
lazy from common.cli.reasons import Arguments as Arguments
lazy from common.cli.reasons import explain as explain
lazy from common.cli.status.probe import get_from_pod as get_from_pod
lazy from common.cli.status.probe import scrape as scrape
lazy from common.cli.status.state import conditions_by_type as conditions_by_type
lazy from common.cli.units import format_duration as format_duration
lazy from common.cli.units import format_size as format_size
lazy from common.manifests.document import Document as Document
lazy from common.manifests.document import Position as Position
lazy from common.manifests.document import value_at as value_at

# isort: split
# Supporting types
lazy from common.cli.reasons import Explanation as Explanation
lazy from common.cli.status.overview import Data as Data
lazy from common.cli.status.state import ReportedCondition as ReportedCondition
lazy from common.manifests.document import Finding as Finding
