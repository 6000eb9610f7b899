name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  ci:
    uses: ./.github/workflows/ci.yaml

  publish:
    needs: ci
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: Check the tag against the project's version
        run: |
          version=$(python3 -c 'from common.version import VERSION; print(VERSION)')
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "Tag $GITHUB_REF_NAME does not match version $version in common/version.py" >&2
            exit 1
          fi
          echo "VERSION=$version" >>"$GITHUB_ENV"
          echo "REGISTRY=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}" >>"$GITHUB_ENV"
      - uses: docker/setup-qemu-action@v3
      - uses: docker/setup-buildx-action@v3
      - uses: azure/setup-helm@v4
      - name: Log in to the registry
        env:
          TOKEN: ${{ secrets.GITHUB_TOKEN }}
        run: |
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
      - name: Package the chart with the published image as its default
        run: |
          sed -i "s|^  repository: \"\"|  repository: $REGISTRY/triad|" deploy/helm/triad/values.yaml
          helm package deploy/helm/triad --version "$VERSION" --app-version "$VERSION"
          helm template "triad-$VERSION.tgz" | grep -F "$REGISTRY/triad:$VERSION"
      - name: Publish the image
        run: make push IMAGE="$REGISTRY/triad:$VERSION" PLATFORMS=linux/amd64,linux/arm64
      - name: Publish the chart
        run: helm push "triad-$VERSION.tgz" "oci://$REGISTRY/charts"
