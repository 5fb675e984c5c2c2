/** The workloads that run concurrent transactions: list-append and transfers. */
package aeterna.chaos.workload.transaction;
