/** The HTML report. */
@API(status = INTERNAL)
package aeterna.chaos.report.page;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
