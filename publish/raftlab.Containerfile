# The command line alone, for searches on many machines (docs/cli.md):
#   RAFTLAB_PAGE=none cargo install --locked --path core/cli --root target/image
#   podman build -f publish/raftlab.Containerfile -t raftlab target/image/bin
# The image's C library must not be older than that of the machine which built the binary.
FROM docker.io/library/debian:stable-slim
COPY raftlab /usr/local/bin/raftlab
USER nobody
CMD ["raftlab", "--help"]
