/** The audit's rules, chart models and checklist that apply only to Aeterna. */
package aeterna.chaos.aeterna.plan.checks;
