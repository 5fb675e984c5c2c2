# Like `recommended`, with a second gateway. It shows how a profile deploys an optional component.
basedOn: recommended
testbed: {timers: tuned}
components: [partner-gateway]

expected:
  zone-loss:
    aeterna-postgres:
      2 zones: "one zone has two of the three instances, and the remaining instance cannot acknowledge writes alone"
    aeterna-qdrant:
      2 zones: "one zone has two of the three voters; a quorum needs three zones to survive a zone outage"
