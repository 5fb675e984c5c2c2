package aeterna.chaos.image;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The root file system of the base image: from debootstrap where that can run, and otherwise from Debian's own image. */
record DebianBase(Programs programs, BuildCache cache, boolean root) {
    /** The hooks of a recent mmdebstrap. Without them, it installs all of Perl to merge /usr. */
    static final String MERGED_USR = "/usr/share/mmdebstrap/hooks/merged-usr";

    /** Debian's own images that these recipes start from, because debootstrap cannot run here. */
    List<String> images(List<Recipe> recipes) {
        return recipes.stream()
                .filter(recipe -> recipe.debootstrap().isPresent() && !bootstraps(recipe))
                .flatMap(recipe -> recipe.real().stream())
                .toList();
    }

    boolean bootstraps(Recipe recipe) {
        return recipe.debootstrap().isPresent()
                && Platform.ofEngine(programs).equals(Platform.ofHost())
                && (Files.exists(rootfs(recipe))
                        || (root && programs.find("debootstrap").isPresent()));
    }

    Path rootfs(Recipe recipe) {
        return cache.part(recipe.name() + "-" + recipe.hash()).resolve("rootfs.tar");
    }

    void debootstrap(Recipe recipe, Debootstrap tree, Progress progress) {
        String part = recipe.name() + "-" + recipe.hash();
        if (Files.exists(rootfs(recipe))) {
            return;
        }
        Path draft = cache.draft(part);
        Path packages = cache.folder().resolve("packages");
        try {
            Files.createDirectories(packages);
        } catch (IOException failed) {
            throw new Problem("the directory " + packages + " cannot be created", "Make its parent writable.", failed);
        }
        try (var step = new LoggedStep(programs, cache, progress, recipe, "debootstrap", "Debian " + tree.suite())) {
            var command = new ArrayList<String>();
            if (programs.find("unshare").isPresent()) {
                // A private mount namespace removes debootstrap's mounts even if it is killed.
                command.addAll(List.of("unshare", "--mount"));
            }
            var apt = new AptSettings(programs);
            var mirror = apt.mirror();
            // mmdebstrap installs the same packages faster. It needs Debian's keys, which a host with its
            // mirror has.
            command.addAll(
                    mirror.isPresent()
                                    && programs.find(MERGED_USR + "/essential00.sh")
                                            .isPresent()
                            ? List.of("mmdebstrap", "--hook-dir=" + MERGED_USR)
                            : List.of("debootstrap", "--cache-dir=" + packages.toAbsolutePath()));
            command.add("--variant=" + tree.variant());
            if (!tree.include().isEmpty()) {
                command.add("--include=" + String.join(",", tree.include()));
            }
            Path files = draft.resolve("tree");
            command.addAll(List.of(tree.suite(), files.toString()));
            mirror.ifPresent(command::add);
            var bootstrap = Invocation.of(command).with("LC_ALL", "C").with("DEBIAN_FRONTEND", "noninteractive");
            step.run(apt.proxy()
                    .map(proxy -> bootstrap.with("http_proxy", proxy))
                    .orElse(bootstrap));
            tree.overlay()
                    .ifPresent(overlay -> step.run(Invocation.of(
                            "cp", "-R", "--preserve=mode", recipe.folder().resolve(overlay) + "/.", files.toString())));
            var tar = new ArrayList<String>(List.of("tar", "--numeric-owner", "--sort=name", "-C", files.toString()));
            tree.exclude()
                    .ifPresent(
                            file -> tar.add("--exclude-from=" + recipe.folder().resolve(file)));
            tar.addAll(List.of("-cf", draft.resolve("rootfs.tar").toString(), "."));
            step.step().at(0, 0, "packing the root filesystem");
            step.run(Invocation.of(tar));
            step.run(Invocation.of("rm", "-rf", "--one-file-system", files.toString()), (line, shown) -> {});
        }
        cache.keep(draft, part);
    }
}
