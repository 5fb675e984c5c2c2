package aeterna.chaos.client.http;

import aeterna.chaos.client.http.RecordFields.RecordField;
import java.util.Arrays;
import java.util.BitSet;

/** One reading of a record. The values of a list are added up, so their order does not matter. Null, empty and omitted are all 0. */
final class FieldSums {
    private final BitSet present = new BitSet();
    private final BitSet withDigits = new BitSet();
    private int[] sums = new int[0];

    void add(RecordField field, int checksum, boolean digits) {
        if (field.index() >= sums.length) {
            sums = Arrays.copyOf(sums, field.index() + 1);
        }
        sums[field.index()] += checksum;
        present.set(field.index());
        if (digits) {
            withDigits.set(field.index());
        }
    }

    int of(RecordField field) {
        return has(field) ? sums[field.index()] : 0;
    }

    boolean has(RecordField field) {
        return present.get(field.index());
    }

    /** Such a value may be a date or a counter, which the next record need not share. */
    boolean hasDigits(RecordField field) {
        return withDigits.get(field.index());
    }
}
