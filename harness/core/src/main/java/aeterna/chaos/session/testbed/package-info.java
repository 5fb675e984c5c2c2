/** Creates, repairs and cleans up testbeds. */
package aeterna.chaos.session.testbed;
