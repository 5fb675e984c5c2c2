package aeterna.chaos.report.page;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Properties;
import org.apache.commons.io.IOUtils;

/**
 * The uPlot chart library from its WebJar, for embedding in reports.
 *
 * @param license must accompany every copy
 */
record ChartLibrary(String version, String script, String style, String license) {
    /** Reads it from the class path. */
    static ChartLibrary load() throws IOException {
        var properties = new Properties();
        properties.load(new StringReader(resource("/META-INF/maven/org.webjars.npm/uplot/pom.properties")));
        var version = properties.getProperty("version");
        var folder = "/META-INF/resources/webjars/uplot/" + version + "/";
        return new ChartLibrary(
                version,
                resource(folder + "dist/uPlot.iife.min.js"),
                resource(folder + "dist/uPlot.min.css"),
                resource(folder + "LICENSE"));
    }

    static String resource(String name) throws IOException {
        var url = ChartLibrary.class.getResource(name);
        if (url == null) {
            throw new IllegalStateException("resource " + name + " is missing from the class path");
        }
        return IOUtils.toString(url, StandardCharsets.UTF_8);
    }
}
