package aeterna.chaos.model;

import java.nio.file.Path;

/** Diagnostic files to keep from a finished run, such as events, logs or node status. Its {@code toString} is its name. */
public interface Evidence {
    /** Writes the files into an existing directory. An exception is recorded, and other evidence is still collected. */
    void collect(Path folder) throws Exception;

    static Evidence named(String name, Collecting collecting) {
        return new Evidence() {
            @Override
            public void collect(Path folder) throws Exception {
                collecting.into(folder);
            }

            @Override
            public String toString() {
                return name;
            }
        };
    }

    @FunctionalInterface
    interface Collecting {
        /** Writes the files into an existing directory. */
        void into(Path folder) throws Exception;
    }
}
