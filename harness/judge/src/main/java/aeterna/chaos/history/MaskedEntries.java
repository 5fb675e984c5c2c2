package aeterna.chaos.history;

import aeterna.chaos.format.SecretMask;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Transaction;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Masks the messages in entries. Names, keys and ids stay as they are, because entries refer to each other by them. */
record MaskedEntries(SecretMask mask) {
    /** The record components, at any depth, that can quote a server, a pod or a program. */
    private static final Set<String> MESSAGES =
            Set.of("because", "error", "labels", "logLines", "message", "observations", "seen", "text", "what", "why");

    Entry of(Entry entry) {
        // Nearly all entries are operations with nothing to mask, and they avoid the cost of reflection.
        var clean = entry instanceof Op op
                ? op.error().isEmpty() || mask.of(op.error()).equals(op.error())
                : entry instanceof KeyOp || entry instanceof Transaction;
        return clean ? entry : (Entry) masked(entry, false);
    }

    private Object masked(Object value, boolean isMessage) {
        if (value instanceof String text) {
            return isMessage ? mask.of(text) : text;
        } else if (value instanceof List<?> list) {
            return list.stream().map(item -> masked(item, isMessage)).toList();
        } else if (value instanceof Optional<?> optional) {
            return optional.map(item -> masked(item, isMessage));
        }
        if (value instanceof Explanation.Fix fix) {
            return withoutCredentials(fix);
        }
        return value instanceof Record fields ? copy(fields) : value;
    }

    /** A masked patch would overwrite a credential with the mask, so it is left out. */
    private Explanation.Fix withoutCredentials(Explanation.Fix fix) {
        var clean = fix.patches().stream().allMatch(patch -> isClean(patch.jsonPatch()));
        return new Explanation.Fix(
                mask.of(fix.text()),
                clean ? fix.patches() : List.of(),
                clean && fix.edits().stream().allMatch(edit -> isClean(edit.yaml())) ? fix.edits() : List.of());
    }

    private boolean isClean(String text) {
        return mask.of(text).equals(text);
    }

    private Object copy(Record original) {
        var components = original.getClass().getRecordComponents();
        var values = new Object[components.length];
        var changed = false;
        try {
            for (var i = 0; i < values.length; i++) {
                var value = components[i].getAccessor().invoke(original);
                values[i] = masked(value, MESSAGES.contains(components[i].getName()));
                changed |= !Objects.equals(value, values[i]);
            }
            return changed
                    ? original.getClass()
                            .getConstructor(Stream.of(components)
                                    .map(RecordComponent::getType)
                                    .toArray(Class<?>[]::new))
                            .newInstance(values)
                    : original;
        } catch (ReflectiveOperationException notPublic) {
            throw new IllegalStateException("cannot mask " + original.getClass(), notPublic);
        }
    }
}
