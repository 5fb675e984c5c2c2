package aeterna.chaos.doctor;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds AppArmor profiles of the host's servers. Nodes are unconfined, so such a profile also attaches to a pod's program at that path. */
record AppArmorCheck(Host host) {
    /** Unlike the list in {@code apparmor/profiles}, this directory does not require root. */
    private static final String PROFILES = "/sys/kernel/security/apparmor/policy/profiles/";

    private static final Pattern SERVER =
            Pattern.compile("(.*/)?(mysqld|mariadbd|mosquitto|named|unbound|slapd|squid|dovecot|php-fpm)");

    Optional<Diagnosis> diagnosis() {
        var enforced = Stream.ofNullable(host.file(PROFILES).toFile().list())
                .flatMap(Arrays::stream)
                .filter(profile ->
                        host.read(PROFILES + profile + "/mode").orElse("").matches("enforce|kill"))
                .flatMap(profile -> host.read(PROFILES + profile + "/name").stream())
                .filter(SERVER.asMatchPredicate())
                .sorted()
                .toList();
        return enforced.isEmpty()
                ? Optional.empty()
                : Optional.of(Diagnosis.warning(
                        "AppArmor",
                        "the host's profiles also confine pods that run " + String.join(", ", enforced),
                        "If such a pod fails with 'Permission denied', unload the profile, as in `sudo apparmor_parser -R"
                                + " /etc/apparmor.d/usr.sbin.mysqld`. The host's own server is then unconfined too."));
    }
}
