# Patches for Aeterna's upstream image. The chart's authentication is disabled, so the server trusts request headers.
changes:
  - add:
      apiVersion: v1
      kind: Secret
      metadata: {name: aeterna-testbed-key, namespace: aeterna}
      # 32 bytes, as the server requires. The key is public and only for disposable testbeds.
      stringData: {kms-local-key: YWV0ZXJuYS1jaGFvcy1hZXRlcm5hLWNoYW9zLWtleSE=}
    section: Aeterna Deployment
    why: the server does not start without a key
  - patch: Cluster/aeterna-postgres
    section: Aeterna Deployment
    why: prepares a new database for Aeterna's migrations
    with:
      spec:
        bootstrap:
          initdb:
            postInitApplicationSQL:
              # Migration 025 creates a role with BYPASSRLS, which requires a superuser. That superuser must be the database owner,
              # because the server alters the migrated tables at every start.
              - ALTER ROLE aeterna SUPERUSER
              # In this release, the migrations fail on an empty database: 009 divides this table's time columns, which the server
              # creates as timestamps. It passes with the numeric columns of earlier releases, and 035 converts them.
              - >-
                CREATE TABLE organizational_units (id text PRIMARY KEY, name text NOT NULL, type text NOT NULL,
                parent_id text REFERENCES organizational_units (id), tenant_id text NOT NULL, metadata jsonb DEFAULT '{}',
                created_at bigint NOT NULL, updated_at bigint NOT NULL)
              - ALTER TABLE organizational_units OWNER TO aeterna
  - add:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: aeterna-migration, namespace: aeterna}
      spec:
        # Jobs are immutable, so a finished Job is deleted before the next deployment. Running it again is harmless.
        ttlSecondsAfterFinished: 0
        activeDeadlineSeconds: 1800
        template:
          metadata:
            labels: {app.kubernetes.io/name: aeterna-migration}
          spec:
            restartPolicy: OnFailure
            automountServiceAccountToken: false
            securityContext: {runAsUser: 1000, runAsNonRoot: true}
            containers:
              - name: migration
                image: "${image.real.api}"
                imagePullPolicy: IfNotPresent
                # Retries in a loop because the Job starts before the database. Kubelet restarts would back off for minutes.
                command: [sh, -c, "trap 'exit 1' TERM; until aeterna admin migrate up; do sleep 2; done"]
                env:
                  - {name: PG_HOST, value: aeterna-postgres-rw}
                  - {name: PG_DATABASE, valueFrom: {secretKeyRef: {name: aeterna-postgres-app, key: dbname}}}
                  - {name: PG_USERNAME, valueFrom: {secretKeyRef: {name: aeterna-postgres-app, key: username}}}
                  - {name: PG_PASSWORD, valueFrom: {secretKeyRef: {name: aeterna-postgres-app, key: password}}}
                resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 256Mi}}
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    section: Aeterna Deployment
    why: the server writes its administrator account to tables that only the migrations create; they run directly on the primary
  - patch: Deployment/aeterna
    section: Aeterna Deployment
    why: the upstream image, with the settings from its chart
    with:
      spec:
        template:
          spec:
            securityContext: {runAsUser: 1000}         # the image's user, which owns the home directory
            # All manifests are applied together, and the migrations take no lock. One Job runs them, and the replicas wait for it.
            initContainers:
              - name: migrated
                image: "${image.real.api}"
                imagePullPolicy: IfNotPresent
                command:
                  - sh
                  - -c
                  - trap 'exit 1' TERM; until aeterna admin migrate status --json | grep -q '"pending_count":.0'; do sleep 2; done
                env:
                  - {name: PG_HOST, value: aeterna-postgres-rw}
                  - {name: PG_DATABASE, valueFrom: {secretKeyRef: {name: aeterna-postgres-app, key: dbname}}}
                  - {name: PG_USERNAME, valueFrom: {secretKeyRef: {name: aeterna-postgres-app, key: username}}}
                  - {name: PG_PASSWORD, valueFrom: {secretKeyRef: {name: aeterna-postgres-app, key: password}}}
                resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 256Mi}}
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
            containers:
              - name: aeterna
                image: "${image.real.api}"
                env:
                  - {name: AETERNA_KMS_PROVIDER, value: local}
                  - {name: AETERNA_LOCAL_KMS_KEY, valueFrom: {secretKeyRef: {name: aeterna-testbed-key, key: kms-local-key}}}
                  - {name: AETERNA_DEPLOYMENT_MODE, value: local}
                  - {name: AETERNA_ADMIN_BOOTSTRAP_EMAIL, value: chaos@aeterna.invalid}
                  - {name: RD_PORT, value: "6379"}
                  - {name: QD_PORT, value: "6334"}
                  - {name: AETERNA_K8S_NAMESPACE, value: aeterna}
                  # The server creates this repository at startup. The default is its read-only working directory, where it would fail.
                  - {name: AETERNA_KNOWLEDGE_REPO_PATH, value: /home/aeterna/.cache/knowledge-repo}
                lifecycle: {preStop: {exec: {command: [sleep, "${api.drainDelay}"]}}}
                # The chart's requests. With the substitute's smaller requests, the autoscaler would immediately scale to ten replicas.
                resources: {requests: {memory: 256Mi}, limits: {memory: 1Gi}}
                volumeMounts:
                  - {name: tmp, mountPath: /tmp}
                  - {name: cache, mountPath: /home/aeterna/.cache}
                  - {name: config, mountPath: /app/config}
            volumes:
              - {name: tmp, emptyDir: {}}
              - {name: cache, emptyDir: {}}
              - {name: config, emptyDir: {}}
