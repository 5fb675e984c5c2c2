# For fixed.yaml. The power fails while a diverged standby runs pg_rewind, if the timing is right. That standby then never starts again.
experiments:
  interrupted-rewind:
    fault:
      schedule:
        safetyOnly: true
        steps:
          - {at: 0s, duration: 12s, until: {new-leader: {members: db}}, maxDuration: 45s, fault: {freeze-pod: {leader: db}}}
          - {at: 12s, duration: 12s, until: {new-leader: {members: db}}, maxDuration: 45s, fault: {freeze-pod: {leader: db}}}
          - {at: 24s, after: [{rejoined: {members: db}}, served], duration: 2s, fault: {power-cut: {members: db, pick: all}}}
    blastRadius: {pods: 5, nodes: 3, zones: 3}
