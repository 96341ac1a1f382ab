package org.slf4j.impl;

import kraftbed.LogLines;

import org.slf4j.ILoggerFactory;

/** SLF4J looks for a class of this name, and takes all of Kafka's loggers from it. */
public final class StaticLoggerBinder {
    private StaticLoggerBinder() {
    }

    public static StaticLoggerBinder getSingleton() {
        return new StaticLoggerBinder();
    }

    public ILoggerFactory getLoggerFactory() {
        return LogLines::named;
    }

    public String getLoggerFactoryClassStr() {
        return LogLines.class.getName();
    }
}
