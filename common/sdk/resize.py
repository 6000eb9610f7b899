"""Changes of CPU and memory without a restart."""

lazy from common.features.resize.application import ResizeApplication as ResizeApplication
lazy from common.features.resize.decision import RESIZE_BLOCKED_REASONS as RESIZE_BLOCKED_REASONS
lazy from common.features.resize.observation import RESIZED as RESIZED
lazy from common.features.resize.observation import Resizes as Resizes
lazy from common.features.resize.observe import Workloads as Workloads
lazy from common.features.resize.observe import observe_resizes as observe_resizes
lazy from common.features.resize.rules import resize_operation as resize_operation
lazy from common.features.resize.rules import with_resize_obstacle as with_resize_obstacle
lazy from common.features.resize.sizes import Setting as Setting
lazy from common.features.resize.sizes import with_sizes as with_sizes

# isort: split
# Supporting types
lazy from common.features.resize.observation import ResizeCall as ResizeCall
lazy from common.features.resize.observation import Verdict as Verdict
lazy from common.features.resize.observe import MemoryReader as MemoryReader
lazy from common.features.resize.sizes import Sizes as Sizes
