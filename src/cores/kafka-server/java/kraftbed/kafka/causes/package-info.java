/**
 * An error is allowed only if the run contains its cause, and the same holds for each exemption of a check.
 *
 * <p>A check describes an {@code Incident}. The table {@code Allowances} says which {@code Causes} allow the incident.
 * A cause asks the simulator for faults, and the {@code Timeline} for calls of the workload and their effects.
 */
package kraftbed.kafka.causes;
