package org.quorate.daemon.logging;

import java.util.function.Consumer;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.core.config.AbstractConfiguration;
import org.apache.logging.log4j.core.config.ConfigurationSource;
import org.apache.logging.log4j.core.config.Configurator;
import org.apache.logging.log4j.core.config.LoggerConfig;

/** What the daemon logs. Log4j needs reflection to read a file, which would slow each start. */
public final class LogConfiguration extends AbstractConfiguration {

    private final Consumer<byte[]> lines;

    LogConfiguration(Consumer<byte[]> lines) {
        super(null, ConfigurationSource.NULL_SOURCE);
        this.lines = lines;
        isShutdownHookEnabled = false;
        // Log4j would look the name up, which waits for DNS and prints an error if it is unknown there.
        getProperties().put("hostName", "localhost");
    }

    /** Call this before the first logger is made. An operator's own file takes precedence. */
    public static void install(Consumer<byte[]> lines) {
        if (System.getProperty("log4j2.configurationFile") == null) {
            var _ = Configurator.initialize(new LogConfiguration(lines));
        }
    }

    @Override
    protected void doConfigure() {
        var appender = new LineAppender(lines);
        addAppender(appender);
        getRootLogger().addAppender(appender, null, null);
        getRootLogger().setLevel(Level.toLevel(System.getProperty("quorate.log"), Level.INFO));
        // Ratis logs each election step at INFO; operators need only its errors.
        limit("org.apache.ratis", Level.toLevel(System.getProperty("quorate.log.ratis"), Level.ERROR));
        // These log stack traces for errors that the daemon reports itself.
        limit("org.apache.ratis.util.LifeCycle", Level.OFF);
        limit("org.freedesktop.dbus", Level.OFF);
    }

    private void limit(String name, Level level) {
        addLogger(name, new LoggerConfig(name, level, true));
    }
}
