/** Results across trials and shards. */
package aeterna.chaos.model.results;
