/** Building blocks of faults: target resolution, prepared injections, and witnesses that verify the blast radius. */
@API(status = INTERNAL)
package aeterna.chaos.fault.parts;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
