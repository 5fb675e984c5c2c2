# Like `recommended`, but Qdrant is used as Aeterna's own client code uses it. That code creates collections without a replication
# factor, and upserts without `wait`. QdrantDurabilityScenario shows what this loses. After a lost volume, run `./chaos down`.
basedOn: recommended
testbed: {timers: tuned}

qdrant:
  replicationFactor: 1
  writeConsistencyFactor: 1
  wait: false

expected:
  one-copy:
    qdrant: {any: "Aeterna's client sets no replication factor (4.2, 4.4)"}
  zone-loss:
    aeterna-postgres:
      2 zones: "one zone has two of the three instances, and the remaining instance cannot acknowledge writes alone"
    aeterna-qdrant:
      2 zones: "one zone has two of the three voters; a quorum needs three zones to survive a zone outage"
