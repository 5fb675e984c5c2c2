# Like `recommended`, with a planted defect: PostgreSQL acknowledges commits that are only in the page cache. Faults that keep the power
# on do not show it. The power cuts of PowerCutScenario catch it, and may leave the database unusable.
basedOn: recommended
testbed: {timers: tuned}

changes:
  - patch: Cluster/aeterna-postgres
    section: PostgreSQL High Availability
    why: the planted defect
    with:
      spec: {postgresql: {parameters: {fsync: "off"}}}

expected:
  zone-loss:
    aeterna-postgres:
      2 zones: "one zone has two of the three instances, and the remaining instance cannot acknowledge writes alone"
    aeterna-qdrant:
      2 zones: "one zone has two of the three voters; a quorum needs three zones to survive a zone outage"
