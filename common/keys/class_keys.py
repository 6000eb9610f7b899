"""The labels and annotations of the Secrets for a class's backups."""

from common.keys.declaration import PREFIX, MetadataKey, ValueType, declare, label, record

CLASS_SECRET = declare(
    MetadataKey(
        f"{PREFIX}class-secret",
        ("encryption", "namespace", "sts"),
        "Lets classes use a Secret in the operator's namespace for this purpose.",
        on=("Secret",),
        is_label=True,
    )
)
CLASS_GRANT = label(
    "class-grant", ["Secret"], ("true",), "Marks the credentials and keys that a class gives a cluster."
)
ISSUED_FROM = record("issued-from", ["Secret"], ValueType.DIGEST, "What a class's credentials were obtained from.")
CREDENTIALS_EXPIRE = record("credentials-expire", ["Secret"], ValueType.TIME, "When a class's credentials expire.")
RENEW_AT = record("renew-at", ["Secret"], ValueType.TIME, "When a class's credentials are replaced.")
SOURCE_ACCESS = record(
    "source-access", ["Secret"], ValueType.JSON, "Which backups of another namespace it reads, or why it reads none."
)
