/** Building blocks of faults: target resolution, prepared injections, and witnesses that verify the blast radius. */
package aeterna.chaos.fault.parts;
