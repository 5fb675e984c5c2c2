# Expected results other than HELD, by scenario (a class or Class.method), profile and provider. The profile and the provider may be "any".
# k3s-offline and kind-offline are those providers on locally built node images.
#
# Write BROKEN, NOT APPLICABLE, or HELD or BROKEN for a race, then a colon and the reason. The parentheses list the promises that may break,
# each with an optional ceiling, or the reason code of a NOT APPLICABLE (docs/verdicts.md):
#
#   PostgresStandbyLossScenario:
#     as-documented:
#       any: "BROKEN (recoveryTime): every commit waits for both standbys (3.2)"
#
# The entries for as-documented assume --topology three-zones. Numbers such as (3.2) refer to docs/promises.md.

EveryFault.fill-volume:
  any:
    any: "NOT APPLICABLE (not-applicable): volumes are directories on the node's disk, so filling one would fill the host's disk"
    k3s-offline: HELD
    kind-offline: HELD
EveryFault.stall-disk:
  any:
    any: "NOT APPLICABLE (not-applicable): volumes are directories on the node's disk, so stalling one would stall the host's disk"
    k3s-offline: HELD
    kind-offline: HELD
EveryFault.power-cut:
  any:
    any: "NOT APPLICABLE (not-applicable): volumes are directories on the node's disk, so a power cut would shut down the host's disk"
    k3s-offline: HELD
    kind-offline: HELD
PowerCutScenario:
  any:
    any: "NOT APPLICABLE (not-applicable): volumes are directories on the node's disk, so a power cut would shut down the host's disk"
    k3s-offline: HELD
    kind-offline: HELD
PowerCutScenario.theOldPrimaryRejoinsAfterItsZoneLosesPower:
  as-documented:
    k3s-offline: "BROKEN (recoveryTime, redundancyTime, promotion): commits on the new primary wait for two standbys, and leave the old primary no connection to rejoin (3.2)"
    kind-offline: "BROKEN (recoveryTime, redundancyTime, promotion): commits on the new primary wait for two standbys, and leave the old primary no connection to rejoin (3.2)"
DiskFullScenario:
  any:
    any: "NOT APPLICABLE (not-applicable): volumes are directories on the node's disk, so filling one would fill the host's disk"
    k3s-offline: "HELD or BROKEN (recoveryAfterHealing under 2m): a checkpoint on the full volume crashes the primary, which then waits in CrashLoopBackOff (docs/findings.md)"
    kind-offline: "HELD or BROKEN (recoveryAfterHealing under 2m): a checkpoint on the full volume crashes the primary, which then waits in CrashLoopBackOff (docs/findings.md)"
EveryFault.control-plane-outage:
  any:
    k3s: "NOT APPLICABLE (not-applicable): the controllers of upstream k3s bypass the API server's port and would mark every worker NotReady"
    k3s-offline: HELD
ControlPlaneLossScenario:
  any:
    k3s: "NOT APPLICABLE (not-applicable): the controllers of upstream k3s bypass the API server's port and would mark every worker NotReady"
    k3s-offline: HELD
DegradedNetworkScenario.slowZonesPromoteNobody[200]:
  any:
    any: "BROKEN (recoveryTime under 90s): with 200 ms of latency each way between zones, a request occupies one of an API replica's five database connections for seconds; the HA requirements assume less than 10 ms (1.2)"
ZoneDrainScenario.everyPodReschedules:
  as-documented:
    any: "BROKEN (faultCompletes): the API, PostgreSQL and Qdrant pods each match two PodDisruptionBudgets, so no drain can complete (2.3, 4.3, 7.1)"
  any:
    any: "BROKEN (rescheduled): a pod whose volume is on a drained node cannot be rescheduled; the other instances of its store keep serving"

RollingUpdateScenario.aNodeIsLostInTheMiddle:
  as-documented:
    any: "HELD or BROKEN (recoveryTime, redundancyTime): the API replica's node may also run a PostgreSQL instance, and commits wait for both standbys (3.2)"
HpaUnderLoadScenario:
  as-documented:
    any: "HELD or BROKEN (recoveryTime, redundancyTime): the API replica's node may also run a PostgreSQL instance, and commits wait for both standbys (3.2)"
PostgresStandbyLossScenario.theOtherStandbyConfirmsWhenAStandbysNodeFreezes:
  as-documented:
    any: "BROKEN (recoveryTime): every commit waits for both standbys, and one of them is down (3.2)"
PostgresStandbyLossScenario.theOtherStandbyConfirmsWhenOneDies:
  as-documented:
    any: "BROKEN (recoveryTime): every commit waits for both standbys, so writes block until the killed standby restarts (3.2)"
PostgresPrimaryLossScenario.aStandbyTakesOverFromADeletedPrimary:
  as-documented:
    any: "BROKEN (recoveryTime, redundancyTime, promotion): the primary waits 180 s for its clients to disconnect (smartShutdownTimeout, 9.2); then the new primary waits for two standbys (3.2)"
PostgresPrimaryLossScenario.aStandbyTakesOverFromADyingPrimary:
  as-documented:
    any: "BROKEN (recoveryTime, redundancyTime, promotion): the new primary waits for two standbys, and its blocked commits occupy the connection that the old primary needs to rejoin (3.2)"
NoFalseFailoverScenario.aLongerSilencePromotesOneAtMost[10]:
  as-documented:
    any: "HELD or BROKEN (totalDowntime, recoveryAfterHealing, redundancyTime, maxPromotions): the isolation may be long enough for a failover, and a new primary waits for two standbys (3.2)"
NoFalseFailoverScenario.aLongerSilencePromotesOneAtMost[15]:
  as-documented:
    any: "BROKEN (totalDowntime, recoveryAfterHealing, redundancyTime, maxPromotions): the new primary waits for two standbys, and its blocked commits occupy the connection that the old primary needs to rejoin (3.2)"
  any:
    any: "HELD or BROKEN (totalDowntime, recoveryAfterHealing, redundancyTime): a primary that returns during the promotion can leave a standby permanently ahead of the new primary (cloudnative-pg #4990; docs/findings.md)"
NoFalseFailoverScenario.aLongerSilencePromotesOneAtMost[20]:
  as-documented:
    any: "BROKEN (totalDowntime, recoveryAfterHealing, redundancyTime, maxPromotions): the new primary waits for two standbys, and its blocked commits occupy the connection that the old primary needs to rejoin (3.2)"
  any:
    any: "HELD or BROKEN (totalDowntime, recoveryAfterHealing, redundancyTime): a primary that returns during the promotion can leave a standby permanently ahead of the new primary (cloudnative-pg #4990; docs/findings.md)"
NoFalseFailoverScenario.aLongerSilencePromotesOneAtMost[25]:
  as-documented:
    any: "BROKEN (totalDowntime, recoveryAfterHealing, redundancyTime, maxPromotions): the new primary waits for two standbys, and its blocked commits occupy the connection that the old primary needs to rejoin (3.2)"
  any:
    any: "HELD or BROKEN (totalDowntime, recoveryAfterHealing, redundancyTime): a primary that returns during the promotion can leave a standby permanently ahead of the new primary (cloudnative-pg #4990; docs/findings.md)"
PostgresPrimaryNodeLossScenario.aStandbyTakesOverFromAFrozenNodeWhileTheOperatorIsBusy:
  any:
    any: "BROKEN (recoveryTime under 90s): the operator waits up to 30 s for a status response on an open connection (cloudnative-pg #10423; docs/findings.md)"
PostgresPrimaryNodeLossScenario.aStandbyTakesOverWhileTheOperatorIsBusy:
  as-documented:
    any: "BROKEN (recoveryTime, redundancyTime, promotion): the new primary waits for two standbys, but has only one until the failed node returns (3.2)"
  any:
    any: "HELD or BROKEN (recoveryTime under 60s): the operator waits 30 s if the node acknowledged a status request just before it paused (cloudnative-pg #10423; docs/findings.md)"
PostgresPrimaryNodeLossScenario.aStandbyTakesOverWhenTheNodeFreezes:
  as-documented:
    any: "BROKEN (recoveryTime, redundancyTime, promotion): the new primary waits for two standbys, but has only one until the failed node returns (3.2)"
  any:
    any: "HELD or BROKEN (recoveryTime under 60s): timers use 20 s of the 30 s limit, including 16 s for wal_receiver_timeout (docs/measured.md)"
PostgresPrimaryNodeLossScenario:
  as-documented:
    any: "BROKEN (recoveryTime, redundancyTime, promotion): the new primary waits for two standbys, but has only one until the failed node returns (3.2)"
PostgresPrimaryHungScenario.aStandbyTakesOverWhenPostgresAloneHangs:
  as-documented:
    any: "BROKEN (recoveryTime, redundancyTime, promotion, maxPromotions): the instance manager keeps renewing the lease of a hung PostgreSQL (3.5; cloudnative-pg #11265)"
PostgresPrimaryHungScenario:
  as-documented:
    any: "BROKEN (recoveryTime, redundancyTime, promotion, maxPromotions): the new primary waits for two standbys, but has only one while the old primary hangs (3.2)"
  any:
    any: "BROKEN (promotion): the kubelet restarts the hung primary in place, which is faster than a failover (docs/findings.md)"
PoolerLossScenario:
  as-documented:
    any: "NOT APPLICABLE (not-applicable, unsteady): the HA requirements configure no pooler (3.4)"
PostgresPartitionedScenario.nobodyIsPromotedForClientsThatAreCutOff:
  as-documented:
    any: "NOT APPLICABLE (not-applicable, unsteady): the HA requirements configure no pooler (3.4)"
QdrantPeerLossScenario.anotherPeerLeadsWhenTheLeadersNodeFreezes:
  as-documented:
    any: "BROKEN (recoveryTime, redundancyTime): each shard has one replica, which is unavailable while its peer is down (4.2); the node may also run a PostgreSQL instance (3.2)"
NetworkPolicyHoldsScenario:
  as-documented:
    any: "BROKEN (recoveryTime, redundancyTime): the zone runs a PostgreSQL instance, and commits wait for both standbys (3.2)"
CachePrimaryLossScenario:
  as-documented:
    any: "BROKEN (lossWindow): the two caches do not replicate, so the data of the killed instance is lost (6.1)"
OpalServerLossScenario:
  as-documented:
    any: "NOT APPLICABLE (unsteady): without a broadcast channel, an update on one server never reaches the other's clients (5.1)"
NodeDrainScenario:
  as-documented:
    any: "BROKEN (faultCompletes): the API, PostgreSQL and Qdrant pods each match two PodDisruptionBudgets, so no drain can complete (2.3, 4.3, 7.1)"
ZoneDrainScenario:
  as-documented:
    any: "BROKEN (faultCompletes): the API, PostgreSQL and Qdrant pods each match two PodDisruptionBudgets, so no drain can complete (2.3, 4.3, 7.1)"
ZoneOutageScenario:
  as-documented:
    any: "BROKEN (recoveryTime, redundancyTime): the zone runs a PostgreSQL instance, and commits wait for both standbys; each Qdrant shard has one replica (1.4, 3.2, 4.2)"
LoadUnderFailureScenario:
  as-documented:
    any: "NOT APPLICABLE (not-applicable, unsteady): one of the faults targets a pooler, and the HA requirements configure none (3.4)"
AlertsFireScenario:
  as-documented:
    any: "BROKEN (alertFires, onlyExpectedAlerts, alertsResolve): the documented alerts miss these faults, and two can never fire (8.1 to 8.5)"
TwoZoneOutage.losesItsPower[zone-a]:
  any:
    any: "BROKEN (recoveryTime): zone-a has two of the three nodes, and therefore most PostgreSQL instances and Qdrant peers (1.4)"
