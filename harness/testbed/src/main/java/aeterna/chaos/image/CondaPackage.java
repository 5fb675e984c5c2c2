package aeterna.chaos.image;

/**
 * A package of conda-forge with programs that are compiled already.
 *
 * @param path its platform and file name, such as {@code linux-64/kubernetes-node-1.34.3-h6950dcc_0.conda}
 * @param sha256 the file's checksum
 */
record CondaPackage(String path, String sha256) {
    String file() {
        return path.substring(path.indexOf('/') + 1);
    }

    /** Whether the package is for that GOARCH. */
    boolean runsOn(String architecture) {
        return path.startsWith(architecture.equals("arm64") ? "linux-aarch64/" : "linux-64/");
    }
}
