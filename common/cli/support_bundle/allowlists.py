"""The names whose values a support archive may contain. Any other value is withheld."""

from __future__ import annotations

import re


def _names(text: str) -> frozenset[str]:
    return frozenset(text.split())


KUBERNETES_FIELDS = _names("""
    accessModes action add apiGroup apiVersion appProtocol audience claimName clusterIP clusterIPs completionMode
    concurrencyPolicy conditionType containerName cpu creationTimestamp deletionTimestamp divisor dnsPolicy driver drop
    effect ephemeral-storage externalTrafficPolicy fieldPath finalizers fsGroupChangePolicy fsType generateName hostname
    image imagePullPolicy internalTrafficPolicy ipFamilies ipFamilyPolicy key kind matchLabelKeys maxSurge
    maxUnavailable medium memory minAvailable mountPath name namespace nodeName operator path phase podManagementPolicy
    podReplacementPolicy policyTypes port preemptionPolicy priorityClassName protocol provisioner receiver reclaimPolicy
    recursiveReadOnly resource resourceVersion restartPolicy runtimeClassName schedule schedulerName scheme secretName
    serviceAccount serviceAccountName serviceName sessionAffinity sizeLimit storage storageClassName subPath subdomain
    targetPort terminationMessagePath terminationMessagePolicy timeZone topologyKey type uid unhealthyPodEvictionPolicy
    values volumeBindingMode volumeMode volumeName whenDeleted whenScaled whenUnsatisfiable workingDir
""")
"""String fields of Kubernetes objects, also where a spec embeds those."""

LABEL_FIELDS = _names("labels matchLabels nodeSelector selector hard used")
"""Maps whose values are names or quantities."""

OPAQUE_FIELDS = _names("endpointParams headers httpHeaders options params volumeAttributes")
"""Maps and lists that carry credentials under any name."""

BINDING_KEYS = _names("type provider host port uri uris endpoints")
"""The entries of a user's Secret that are ordinary words and addresses, which other text may contain."""

ANNOTATIONS = re.compile(
    r"triad\.dev/(accept-risks|allow-full-access|assigned-uids|default-memory|drained|es-tls|inherited|inventory"
    r"|etcd-(default-quota|image|kept-probe|learner-guard|release|tls|tolerates-defragmentation|trust|version)"
    r"|disruption-budget|hibernated(-replicas)?|maintenance-(until|windows)|rebalancing|storage-max-size"
    r"|(data|settled)-release|pending-move|static-volume-moves"
    r"|created-for-volume|es-volume-move|ignore-promotion|moved-from|move|rebalanced|volume-moves"
    r"|not-(after|before)|original-image|partition-before-pause|pod-defaults|restart[a-z-]*|retained|rotation|run"
    r"|comparison|keep-v2-defaults|safe-defaults|size-limit"
    r"|running-versions|promote-at-revision|skip-rules|skip-safety-snapshot|trust-revision|version|when-scaled-down)"
    r"|kubectl\.kubernetes\.io/(default-container|restartedAt)|(pv|volume|volume\.beta)\.kubernetes\.io/[a-z-]+"
    r"|(batch|deployment|storageclass)\.kubernetes\.io/[a-z-]+|argocd\.argoproj\.io/(compare|sync)-options"
    r"|kustomize\.toolkit\.fluxcd\.io/prune|meta\.helm\.sh/release-name(space)?|operator\.prometheus\.io/controller-id"
)
"""No digest is among them: one of a spec or a Secret would confirm a guessed password."""

SETTINGS = re.compile(
    r"(.*[-_.])?(base-path|bucket|cluster|domain|endpoint|feature-gates|features?|format|host(name)?|image|level|mirror"
    r"|mode|namespaces?|owner(-uid)?|prefix|provider|region|repository|roles|schedule|selector|server-name|style|version)",
    re.IGNORECASE,
)
"""Flags, environment variables and application settings."""

HARMLESS_VALUE = re.compile(
    r"true|false|-?[0-9]{1,5}(\.[0-9]{1,3}){0,3}|[0-9]{1,12}(\.[0-9]{1,3})?(%|ms|[smhdwy]|[kmgtKMGT]i?[bB]?)"
    r"|[0-9.]{0,15}:[0-9]{1,5}|\$\(\w+\)|/|/(bin|etc|mnt|prometheus|alertmanager|thanos|tmp|usr|var)(/[\w.-]+)*"
    r"|https?://(localhost|0\.0\.0\.0|\$\(POD_NAME\)[a-z0-9.-]*):[0-9]+(/-/reload)?|-X(ms|mx|ss)[0-9]+[kmgKMG]?|"
)
"""Switches, small numbers, amounts, paths and the pod's own addresses, under any name but that of a credential."""

COMMANDS = re.compile(
    r"(etcd|es|prom)_operator|run|snapshot|standby|stream|restore|sidecar|rule|sleep|(ba)?sh|python3?|-[a-z]{1,2}"
    r"|--[a-z][a-z.-]*"
)
"""Arguments without a value."""
