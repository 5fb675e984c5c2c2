about: Debian 12 reduced to what a container needs; every other image of this project starts from it
real: debian:bookworm-slim
# debootstrap makes the tree; what `exclude` names (patterns of `tar --exclude-from`, relative to the tree) is left out,
# and the files under `overlay` are laid over it, before `docker import`.
debootstrap: {suite: bookworm, variant: minbase, include: [ca-certificates], exclude: excluded-paths, overlay: overlay}
expect: {debootstrap: 70s, docker: 10s}
