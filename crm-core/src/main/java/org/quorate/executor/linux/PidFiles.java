package org.quorate.executor.linux;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.quorate.agent.AgentCall;

/** Locates the pid files of the services that agents start. */
public final class PidFiles {

    /** The default pid file of each agent. {@code {id}}, {@code {state}} and parameters are substituted. */
    private static final Map<String, String> USUAL = Map.of("ocf:heartbeat:anything",
            "/var/run/anything_{id}.pid", "ocf:heartbeat:ClusterMon", "{state}/ClusterMon_{id}.pid",
            "ocf:heartbeat:tomcat", "{state}/{tomcat_name}_tomcatstate/catalina.pid", "ocf:heartbeat:nginx",
            "/run/nginx.pid", "ocf:heartbeat:pgsql", "{pgdata}/postmaster.pid",
            "ocf:quorate:anything", "{state}/quorate-anything-{id}.pid");
    /** The agents' default values of parameters. */
    private static final Map<String, String> DEFAULTS = Map.of("tomcat_name", "tomcat", "pgdata",
            "/var/lib/pgsql/data", "configfile", "/etc/nginx/nginx.conf", "rundir", "/var/run/redis",
            "pidfile_name", "redis-server.pid", "socket", "/run/mysqld/mysqld.sock");
    private static final Pattern BLANK = Pattern.compile("\\{(\\w+)}");
    private static final Pattern NGINX_PID = Pattern.compile("(?m)^\\s*pid\\s+([^\\s;]+)\\s*;");

    private PidFiles() {}

    /**
     * The possible pid files of this call's service. They need not exist.
     *
     * @param state where agents keep their state files (HA_RSCTMP)
     */
    public static List<Path> of(AgentCall call, Path state) {
        var found = new ArrayList<String>();
        call.parameters().forEach((name, value) -> {
            if (name.contains("pid")) {
                found.add(value);
            }
        });
        var agent = call.agent().toString();
        if (agent.equals("ocf:heartbeat:nginx")) {
            found.addAll(ofNginx(Path.of(parameter(call, "configfile"))));
        }
        if (USUAL.containsKey(agent)) {
            found.add(BLANK.matcher(USUAL.get(agent)).replaceAll(blank -> switch (blank.group(1)) {
                case "id" -> call.resource();
                case "state" -> state.toString();
                default -> parameter(call, blank.group(1));
            }));
        }
        return found.stream().filter(file -> file.startsWith("/") && file.indexOf('\n') < 0).map(Path::of)
                .toList();
    }

    /** Where such a service usually has its pid file. That is worth a look once its process is missed. */
    public static List<Path> guessed(AgentCall call) {
        var type = call.agent().type();
        var files = switch (call.agent().isOcf() ? type : "") {
            case "" -> List.of("/run/" + type + ".pid", "/run/" + type + "/" + type + ".pid");
            case "redis" -> List.of(parameter(call, "rundir") + "/" + parameter(call, "pidfile_name"));
            case "mysql", "mysqld", "mariadb", "MariaDB" ->
                List.of(parameter(call, "socket").replaceFirst("\\.\\w+$", ".pid"));
            case "PostgreSQL" -> List.of(call.parameters().getOrDefault("datadir",
                    "/var/lib/postgresql/" + postgresVersion(call) + "/main") + "/postmaster.pid");
            default -> List.<String>of();
        };
        return files.stream().filter(file -> file.startsWith("/")).map(Path::of).toList();
    }

    /** Among several installed versions, a wrong guess would name another database. */
    private static String postgresVersion(AgentCall call) {
        var installed = new File("/usr/lib/postgresql").list();
        return call.parameters().getOrDefault("version",
                installed != null && installed.length == 1 ? installed[0] : "unknown");
    }

    private static String parameter(AgentCall call, String name) {
        return call.parameters().getOrDefault(name, DEFAULTS.getOrDefault(name, ""));
    }

    private static List<String> ofNginx(Path configuration) {
        try {
            return NGINX_PID.matcher(Files.readString(configuration, StandardCharsets.ISO_8859_1)).results()
                    .map(line -> line.group(1)).toList();
        } catch (IOException e) {
            return List.of();
        }
    }
}
