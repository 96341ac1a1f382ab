/** The error for a build of Kafka that the adapter or its disk cannot run. */
package kraftbed.misfit;
