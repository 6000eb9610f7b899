#!/usr/bin/env bash
# `make push`: build the Dockerfile and push it as $IMAGE. See docs/installation.md for the other variables.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

fail() {
    echo "$*" >&2
    exit 1
}

[[ ${IMAGE:-} =~ ^[a-zA-Z0-9][^[:space:]@]*/[^[:space:]@/]+$ && $IMAGE != *://* ]] ||
    fail "Set IMAGE to a repository that you can push to, for example: make push IMAGE=registry.example.com/triad:0.5.0"

if [ -z "${BUILDER:-}" ]; then
    if docker info >/dev/null 2>&1; then
        BUILDER=docker
    elif command -v buildah >/dev/null; then
        BUILDER=buildah
    else
        fail "Cannot build the image: start Docker, or install buildah."
    fi
fi

options=(--file Dockerfile)
[ -z "${BASE_IMAGE:-}" ] || options+=(--build-arg "BASE_IMAGE=$BASE_IMAGE")
[ -z "${PLATFORMS:-}" ] || options+=(--platform "$PLATFORMS")

case $BUILDER in
docker)
    if [[ ${PLATFORMS:-} == *,* ]]; then
        docker buildx build "${options[@]}" --tag "$IMAGE" --push .
    else
        docker build "${options[@]}" --tag "$IMAGE" .
        docker push "$IMAGE"
    fi
    ;;
buildah)
    # buildah appends to an existing manifest list, which would push the images of earlier builds too.
    list=localhost/triad-push-$$-$RANDOM
    trap 'buildah manifest rm "$list" >/dev/null 2>&1 || true' EXIT
    buildah build "${options[@]}" --layers --manifest "$list" .
    buildah manifest push --all "$list" "docker://$IMAGE"
    ;;
*) fail "BUILDER=$BUILDER is not supported. Use docker or buildah." ;;
esac
echo "Pushed $IMAGE"
