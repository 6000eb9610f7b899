# One image for all three operators and their Jobs. The container's arguments select the program.
# The base needs python3 (3.15 or later) with pip, a shell, glibc, libstdc++ and CA certificates.
ARG BASE_IMAGE=docker.io/library/python:3.15-slim-trixie

FROM ${BASE_IMAGE} AS dependencies
USER 0
COPY requirements/runtime.lock /tmp/runtime.lock
# The root file system is read-only at run time, so all bytecode is compiled here.
RUN python3 -m pip install --quiet --no-cache-dir --no-compile --no-deps --require-hashes --only-binary=:all: \
        --target /opt/triad/lib --requirement /tmp/runtime.lock \
    && python3 -m compileall -q -j 0 --invalidation-mode unchecked-hash /opt/triad/lib \
    && chmod -R a+rX /opt/triad

FROM ${BASE_IMAGE} AS source
USER 0
COPY LICENSE pyproject.toml /opt/triad/src/
COPY common /opt/triad/src/common
COPY etcd_operator /opt/triad/src/etcd_operator
COPY es_operator /opt/triad/src/es_operator
COPY prom_operator /opt/triad/src/prom_operator
RUN python3 -m compileall -q --invalidation-mode unchecked-hash /opt/triad/src \
    && chmod -R a+rX /opt/triad

FROM ${BASE_IMAGE}
USER 0
# The official Python images ship the standard library without bytecode, which would slow down every Job's start.
RUN python3 -c "import compileall, sysconfig; compileall.compile_dir(sysconfig.get_path('stdlib'), quiet=2)"
COPY --from=dependencies /opt/triad/lib /opt/triad/lib
COPY --from=source /opt/triad/src /opt/triad/src
LABEL org.opencontainers.image.title="triad" \
      org.opencontainers.image.description="Kubernetes operators for etcd, Elasticsearch and Prometheus" \
      org.opencontainers.image.licenses="Apache-2.0"
# With USER and HOME set, no library needs an entry in /etc/passwd, so any UID works.
ENV PYTHONPATH=/opt/triad/src:/opt/triad/lib \
    PYTHONDONTWRITEBYTECODE=1 \
    PYTHONUNBUFFERED=1 \
    USER=triad \
    HOME=/home/nonroot
WORKDIR /home/nonroot
USER 65532:65532
ENTRYPOINT ["python3", "-m"]
