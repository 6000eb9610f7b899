"""What users do to their manifests. Each edit follows the manual."""

from tests.conformance.recoverable.git import CLASSES, Schedule
from tests.conformance.recoverable.storage import MISTYPED

BUCKETS = ("backups", "second", "third")
FOLDERS = ("", "east", "west")
CRONS = ("*/2 * * * *", "*/3 * * * *", "@yearly")


def other(life, choices, current):
    return life.random.choice([one for one in choices if one != current])


def any_schedule(life):
    return life.random.choice(life.git.schedules_in_use())


def change_bucket(life):
    schedule = any_schedule(life)
    schedule.bucket = other(life, BUCKETS, schedule.bucket)


def change_prefix(life):
    schedule = any_schedule(life)
    schedule.folder = other(life, FOLDERS, schedule.folder)


def mistype_bucket(life):
    """The typo stays for a while. Whatever the report says meanwhile must hold."""
    schedule = any_schedule(life)
    bucket = schedule.bucket
    schedule.bucket = MISTYPED
    life.sync()
    life.lose_if_green(life.random.choice((0, 20)), patience=60)
    schedule.bucket = bucket


def change_timing(life):
    schedule = any_schedule(life)
    schedule.cron = other(life, CRONS, schedule.cron)
    schedule.count = life.random.randint(1, 3)


def change_schedules(life):
    """Rename the first schedule, and add or remove a second."""
    first, *others = life.git.schedules.values()
    life.git.schedules = {life.adapter.user.unique("main"): first}
    if not others:
        life.git.schedules["spare"] = Schedule("spare")


def change_class(life):
    """Join, change or leave one."""
    current = CLASSES[0] if life.git.class_name is None else life.git.class_name
    life.git.class_name = other(life, ("", *CLASSES), current)


def change_labels(life):
    life.git.tier = life.adapter.user.unique("tier")
    life.git.labels = {"team": life.adapter.user.unique("team")}


def change_credentials(life):
    """The former Secret is deleted."""
    life.git.secret = life.adapter.user.unique("keys")


def back_up_last_writes(life):
    life.is_writing = False
    for schedule in life.git.schedules_in_use():
        schedule.cron = CRONS[0]
    life.sync()
    life.turns_green()
    life.expect("The last writes get no backup", lambda: (life.recovery_point() or 0) >= max(life.written, default=0))


def rename(life):
    back_up_last_writes(life)
    life.git.request({"predecessor": life.git.name})
    life.git.name = life.adapter.user.unique("db")
    life.sync()
    life.is_writing = True
    life.await_data()


def start_over(life):
    """Until the cluster is deleted, the request is pending, and whatever the report says must hold."""
    life.git.request({"empty": "Once", "id": life.adapter.user.unique("again")})
    life.sync()
    life.lose_if_green(life.random.choice((0, 20)), patience=0)
    life.delete_cluster()


def restore_named_source(life):
    """The cluster is recreated from a former destination, which then stays in Git as its source."""
    life.git.class_name = ""
    back_up_last_writes(life)
    schedule = any_schedule(life)
    source = life.git.destination(schedule)
    source["prefix"] = source["prefix"] or f"default/{life.git.name}"
    kept = life.written
    life.delete_cluster()
    life.foreign -= kept
    life.written = kept
    schedule.folder = life.adapter.user.unique("restored")
    life.git.request({"destination": source})
    life.sync()
    life.is_writing = True
    life.await_data()


EDITS = (
    change_bucket,
    change_prefix,
    mistype_bucket,
    change_timing,
    change_schedules,
    change_class,
    change_labels,
    rename,
    start_over,
    change_credentials,
)
