/** Reads the audit's input: files, directories, Helm charts, Kustomize overlays, Markdown, standard input and live namespaces. */
@API(status = INTERNAL)
package aeterna.chaos.audit.input;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
