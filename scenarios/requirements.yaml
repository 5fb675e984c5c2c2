# The requirements at the top of each report of the catalogue (docs/reference/reports.md).
#
#   experiments  classes, Class.method or Class.method[case]; default: the whole catalogue
#   promises     the ids that decide the result; default: every promise and implicit check of those experiments
#   times        the ids whose worst time is shown; default: all. A missed limit is always shown

requirements:
  api-routing:
    title: API routing
    experiments: [AeternaPodLossScenario, RollingUpdateScenario, HelmUpgradeScenario]
    times: [recoveryTime]
  postgresql-promotion:
    title: PostgreSQL promotion
    experiments:
      - PostgresPrimaryLossScenario
      - PostgresPrimaryNodeLossScenario
      - PostgresPrimaryHungScenario
      - NoFalseFailoverScenario
    times: [recoveryTime, recoveryAfterHealing, totalDowntime]
  qdrant-quorum:
    title: Qdrant quorum
    experiments: [QdrantPeerLossScenario, QdrantQuorumLossScenario, QdrantDurabilityScenario]
    times: [recoveryTime, recoveryAfterHealing, leaderElection]
  zone-failure:
    title: Zone failure
    experiments:
      - ZoneOutageScenario
      - PowerCutScenario.theOldPrimaryRejoinsAfterItsZoneLosesPower
      - TwoZoneOutage
    times: [recoveryTime]
  drains:
    title: Drains
    experiments: [NodeDrainScenario, ZoneDrainScenario]
    times: [recoveryTime, rescheduled]
  data-loss:
    title: No data loss
    promises: [noDataLoss, lossWindow, exactRestore, noAckDuringFault]

# These profiles exist to show failures, so their entries in expected.yaml cause no warning about a missing ceiling.
profilesWithoutCeilings: [as-documented]
