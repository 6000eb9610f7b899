# The image of the operator and its Jobs. Build it from the repository's root:
#   docker build -f deploy/examples/postgres/Dockerfile -t localhost/postgres-operator:example .
FROM docker.io/library/python:3.15-slim-trixie
RUN apt-get update && apt-get install -y --no-install-recommends postgresql-client-17 && rm -rf /var/lib/apt/lists
COPY . /src
RUN pip install --no-cache-dir /src /src/deploy/examples/postgres
USER 65532:65532
ENTRYPOINT ["python3", "-m"]
