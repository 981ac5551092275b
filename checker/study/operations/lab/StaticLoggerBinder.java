package org.slf4j.impl;

import java.lang.reflect.Proxy;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.Locale;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.Marker;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/** Kafka's Maven artifacts include no SLF4J back end. This one prints INFO and above to standard output. */
public final class StaticLoggerBinder {
    public static StaticLoggerBinder getSingleton() {
        return new StaticLoggerBinder();
    }

    public ILoggerFactory getLoggerFactory() {
        return name -> (Logger) Proxy.newProxyInstance(Logger.class.getClassLoader(), new Class<?>[] {Logger.class},
            (self, method, arguments) -> switch (method.getName()) {
                case "info", "warn", "error" -> print(method.getName(), name, arguments);
                case "trace", "debug" -> null;
                case "isTraceEnabled", "isDebugEnabled" -> false;
                case "getName", "toString" -> name;
                case "hashCode" -> name.hashCode();
                case "equals" -> self == arguments[0];
                default -> true;
            });
    }

    private static Object print(String level, String name, Object[] arguments) {
        int format = arguments[0] instanceof Marker ? 1 : 0;
        Object[] rest = Arrays.copyOfRange(arguments, format + 1, arguments.length);
        Object[] values = rest.length == 1 && rest[0] instanceof Object[] many ? many : rest;
        FormattingTuple entry = MessageFormatter.arrayFormat((String) arguments[format], values);
        System.out.println(LocalTime.now() + " " + level.toUpperCase(Locale.ROOT) + " " + entry.getMessage() + " (" + name + ")");
        if (entry.getThrowable() != null) {
            entry.getThrowable().printStackTrace(System.out);
        }
        return null;
    }
}
