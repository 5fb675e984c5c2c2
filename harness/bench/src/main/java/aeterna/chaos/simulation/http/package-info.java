/** Generated web applications whose right verdict is known. They test the HTTP client. */
package aeterna.chaos.simulation.http;
