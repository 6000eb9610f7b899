"""The marks of a release, and the annotations against pruning."""

from common.helm.keep import missing_keep_annotations, release_of


def test_other_argo_cd_options_stay():
    key = "argocd.argoproj.io/sync-options"
    patch = missing_keep_annotations({key: "Validate=false, Prune=confirm"})
    assert patch[key] == "Validate=false,Prune=false,Delete=false"
    assert missing_keep_annotations(patch) == {}


def test_an_instance_label_alone_marks_no_release():
    labels = {"app.kubernetes.io/instance": "shop"}
    assert release_of(labels, {}) == ""
    assert release_of({**labels, "app.kubernetes.io/managed-by": "Helm"}, {}) == "shop"
    assert release_of({**labels, "heritage": "Helm", "release": "search"}, {}) == "search"
    assert release_of(labels, {"meta.helm.sh/release-name": "other"}) == "other"
