from es_operator.cli.forecast.templates import Templates


def template(heap, image="elastic/es:8", **more):
    return {"spec": {"containers": [{"name": "elasticsearch", "image": image, "env": [heap]}], **more}}


def stored(heap, **more):
    """Return a template with a registry mirror and a default of the API server."""
    return template(heap, "mirror.example/elastic/es:8", dnsPolicy="ClusterFirst", **more)


def test_edit_reverts_only_to_a_revision_with_all_its_fields():
    old = stored("1g", nodeSelector={"disk": "ssd"})
    templates = Templates(desired={"w": template("2g")}, live={"w": stored("2g")}, revisions={"old": old})
    assert templates.revision_of("w", template("1g", nodeSelector={"disk": "ssd"})) == "old"
    assert templates.revision_of("w", template("1g")) is None
    assert templates.revision_of("w", template("3g", nodeSelector={"disk": "ssd"})) is None
