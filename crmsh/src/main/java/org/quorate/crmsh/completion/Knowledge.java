package org.quorate.crmsh.completion;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.quorate.agent.AgentMetadata;
import org.quorate.model.AgentName;
import org.quorate.model.Configuration;
import org.quorate.model.edit.ConfigurationEdit.Section;

/** The data that completion needs. Unavailable data is empty, for example without a daemon. */
public interface Knowledge {

    /** The commands and sublevels of a level, without aliases, each with one line of help. */
    SortedMap<String, String> commands(String level);

    List<String> levels();

    /** The command or level that an abbreviation or an alias stands for; else the word itself. */
    String fullName(String level, String word);

    /** A command's usage line in the manual, beginning with its name. */
    String usage(String level, String command);

    List<String> shadows();

    /** The paths with the given prefix. A directory ends with a slash. */
    List<String> files(String beginning);

    List<String> nodes();

    /** Resources, and where each runs. */
    SortedMap<String, List<String>> resources();

    /** The configuration, including staged changes. */
    Configuration configuration();

    List<AgentName> agents();

    /** The metadata of an agent, by its name as typed (possibly without class and provider). */
    Optional<AgentMetadata> metadata(String agent);

    List<Option> options(Section section);

    List<Option> metaAttributes();

    /**
     * A cluster option or a meta attribute.
     *
     * @param values the allowed values, if they form a fixed list
     */
    record Option(String name, String meaning, List<String> values) {

        public Option {
            values = List.copyOf(values);
        }
    }
}
