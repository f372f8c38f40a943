package org.quorate.daemon;

import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.config.ConfigurationSource;
import org.apache.logging.log4j.core.config.properties.PropertiesConfiguration;
import org.apache.logging.log4j.core.config.properties.PropertiesConfigurationFactory;

/**
 * Keeps Log4j from looking up the host's name, which waits for DNS and prints an error if it is unknown
 * there. The launcher names this class.
 */
public final class LogConfiguration extends PropertiesConfigurationFactory {

    @Override
    public PropertiesConfiguration getConfiguration(LoggerContext context, ConfigurationSource source) {
        var configuration = super.getConfiguration(context, source);
        configuration.getProperties().put("hostName", "localhost");
        return configuration;
    }
}
