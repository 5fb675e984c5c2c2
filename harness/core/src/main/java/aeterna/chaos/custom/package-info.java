/** Deploys the custom stack of a stack file, connects its clients and plans its faults. */
@API(status = INTERNAL)
package aeterna.chaos.custom;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;
