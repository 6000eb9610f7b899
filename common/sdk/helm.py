"""The Helm release from which a cluster is taken over."""

lazy from common.helm.copies import Copies as Copies
lazy from common.helm.copies import copy_of as copy_of
lazy from common.helm.copies import decode_copies as decode_copies
lazy from common.helm.copies import encode_copies as encode_copies
lazy from common.helm.copies import without_addresses as without_addresses
lazy from common.helm.keep import PRUNE_PROTECTION as PRUNE_PROTECTION
lazy from common.helm.keep import missing_keep_annotations as missing_keep_annotations
lazy from common.helm.keep import release_of as release_of
lazy from common.helm.lookup import current_records as current_records
lazy from common.helm.record import RECORD_PREFIX as RECORD_PREFIX
lazy from common.helm.record import ReleaseRecord as ReleaseRecord
lazy from common.helm.record import UnreadableRecord as UnreadableRecord
lazy from common.helm.record import decode_record as decode_record
lazy from common.helm.record import newest_record as newest_record
lazy from common.helm.record import record_selector as record_selector

# isort: split
# Supporting types
lazy from common.helm.record import ReleaseObject as ReleaseObject
