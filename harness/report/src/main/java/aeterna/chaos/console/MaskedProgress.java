package aeterna.chaos.console;

import aeterna.chaos.format.SecretMask;
import aeterna.chaos.model.Progress;
import java.time.Duration;

/** Masks progress messages, which quote logs and failed checks. */
public record MaskedProgress(Progress progress, SecretMask mask) implements Progress {
    @Override
    public Step begin(String what, Duration expected) {
        return new MaskedStep(progress.begin(mask.of(what), expected), mask);
    }

    @Override
    public Step beginQuietly(String what, String detail) {
        return new MaskedStep(progress.beginQuietly(mask.of(what), detail), mask);
    }

    @Override
    public void report(String line) {
        progress.report(mask.of(line));
    }

    private record MaskedStep(Step step, SecretMask mask) implements Step {
        @Override
        public void at(long done, long total, String detail) {
            step.at(done, total, mask.of(detail));
        }

        @Override
        public void close() {
            step.close();
        }

        @Override
        public void failed(String why) {
            step.failed(mask.of(why));
        }
    }
}
