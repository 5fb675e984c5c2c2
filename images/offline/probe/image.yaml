about: the harness's clients, for pods inside clusters that are not its own
from: base
# Of this program, what runs in such a pod. A library is named by its jar, without the version.
# The OpenAPI parser, which stays outside, brings Jackson 2 under the same names.
harness:
  anchor: aeterna.chaos.probe.ProbeMain
  packages: [client, extension, format, model, probe, time, workload, yaml]
  libraries: [awaitility, commons-lang3, commons-pool2, gson, hamcrest, jackson-annotations, jackson-core-3, jackson-databind-3, jedis, json,
              kotlin-stdlib, okhttp-jvm, okio-jvm, postgresql, redis-authx-core, slf4j-api, snakeyaml-engine, json-path, json-smart,
              accessors-smart, commons-text, bcpkix-jdk18on, bcprov-jdk18on, bcutil-jdk18on]
  # Left out in a project that does not depend on aeterna-chaos-drivers.
  drivers:
    anchor: aeterna.chaos.driver.DraftLogin
    libraries: [amqp-client, bson, kafka-clients, lz4-java, mariadb-java-client, mongodb-driver-core, mongodb-driver-sync, netty-buffer,
                netty-codec-base, netty-common, netty-handler, netty-resolver, netty-transport, snappy-java, zstd-jni]
expect: {docker: 60s}
