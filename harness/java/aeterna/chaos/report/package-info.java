/**
 * Computes the outputs of a run from its history: the HTML report, console summary, JSON, JUnit XML, metrics and Allure
 * results.
 */
package aeterna.chaos.report;
