package aeterna.chaos.audit.kubernetes.pods;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An amount of memory or storage. */
public record ByteSize(double bytes) {
    private static final String PREFIXES = "KMGTPE";
    private static final Pattern QUANTITY = Pattern.compile("(\\d+(?:\\.\\d+)?(?:[eE]\\d{1,2})?)(?:([kKMGTPE])(i)?)?");
    private static final Pattern SETTING = Pattern.compile("(?i)(\\d+(?:\\.\\d+)?) *(?:([kmgt])b?|(b))?");

    /** One MiB. */
    public static final int MEBIBYTE = 1024 * 1024;

    /** Reads a Kubernetes quantity, such as {@code 1Gi} or {@code 500M}. Zero sets no limit, and is left out. */
    public static Optional<ByteSize> ofQuantity(String text) {
        return Optional.of(QUANTITY.matcher(text))
                .filter(Matcher::matches)
                .map(size -> scaled(size.group(1), size.group(2), size.group(3) == null ? 1000 : 1024))
                .filter(size -> size.bytes > 0);
    }

    /**
     * Reads a setting of Java or PostgreSQL, such as {@code 2g} or {@code 2GB}. Their units are powers of 1024.
     *
     * @param unit the bytes that a bare number counts
     */
    public static Optional<ByteSize> ofSetting(String text, int unit) {
        return Optional.of(SETTING.matcher(text.strip()))
                .filter(Matcher::matches)
                .map(size -> size.group(2) == null && size.group(3) == null
                        ? new ByteSize(Double.parseDouble(size.group(1)) * unit)
                        : scaled(size.group(1), size.group(2), 1024));
    }

    private static ByteSize scaled(String number, String prefix, int base) {
        var power = prefix == null ? 0 : PREFIXES.indexOf(prefix.toUpperCase(Locale.ROOT)) + 1;
        return new ByteSize(Double.parseDouble(number) * Math.pow(base, power));
    }

    /** Whether it takes all of that space, or more. */
    public boolean fills(ByteSize space) {
        return bytes >= space.bytes;
    }

    @Override
    public String toString() {
        var mebibytes = Math.round(bytes / MEBIBYTE);
        return mebibytes > 0 && mebibytes % 1024 == 0 ? mebibytes / 1024 + " GiB" : mebibytes + " MiB";
    }
}
