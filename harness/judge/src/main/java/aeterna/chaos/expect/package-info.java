/** Expected results of scenarios, and their comparison with the actual verdicts. */
package aeterna.chaos.expect;
