package org.quorate.crmsh.lint;

import java.util.List;
import java.util.Optional;
import org.quorate.model.text.IpAddress;

/** The files and interfaces of this machine. A file may be read on every call. */
public interface MachineFacts {

    /** An unknown machine. The rules about files and interfaces report nothing. */
    MachineFacts UNKNOWN = new MachineFacts() {

        @Override
        public List<Interface> interfaces() {
            return List.of();
        }

        @Override
        public Look look(String path) {
            return new Look.Unknown();
        }
    };

    /** An interface with its addresses. */
    record Interface(String name, List<Network> networks) {

        public Interface {
            networks = List.copyOf(networks);
        }
    }

    /** An address of an interface and the length of its network's prefix. */
    record Network(IpAddress address, String text, int prefixLength) {}

    /** The result of looking at a path. */
    sealed interface Look {

        /** The file exists. Its text is included if it is a script of at most one megabyte. */
        record Found(Optional<String> script) implements Look {}

        /** The path does not exist. The names are the other files in its directory. */
        record Missing(List<String> siblings) implements Look {

            public Missing {
                siblings = List.copyOf(siblings);
            }
        }

        /** The path was not examined, or access was denied. */
        record Unknown() implements Look {}
    }

    List<Interface> interfaces();

    Look look(String path);
}
