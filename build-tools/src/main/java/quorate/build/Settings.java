package quorate.build;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/** Reads test settings from Maven's files: resource folders, JVM options and time limits. */
final class Settings {

    private Settings() {}

    /** A resource folder that appears below {@code target} on the class path. */
    record Resources(Path folder, String target) {}

    /** The main or test resource folders of a module. */
    static List<Resources> resources(Path module, SourceSet.Scope scope) throws IOException {
        var found = new ArrayList<Resources>();
        var named = read(module.resolve("pom.xml")).getElementsByTagName(
                scope == SourceSet.Scope.main ? "resource" : "testResource");
        for (var i = 0; i < named.getLength(); i++) {
            var resource = (Element) named.item(i);
            found.add(new Resources(module.resolve(text(resource, "directory")).normalize(),
                    text(resource, "targetPath")));
        }
        if (found.isEmpty()) {
            found.add(new Resources(module.resolve("src/" + scope.name() + "/resources"), ""));
        }
        return found;
    }

    static List<String> jvmFlags(Path root) throws IOException {
        return List.of(text(read(root.resolve("pom.xml")), "test.jvm.flags").split("\\s+"));
    }

    /** JUnit's parameters. */
    static Properties testParameters(Path root) throws IOException {
        var parameters = new Properties();
        parameters.load(new StringReader(text(read(root.resolve("pom.xml")), "test.parameters")));
        return parameters;
    }

    /** The compiler options that enable static checks, from Maven's profile {@code checks}. */
    static List<String> checks(Path root) throws IOException {
        var arguments = read(root.resolve("pom.xml")).getElementsByTagName("arg");
        return IntStream.range(0, arguments.getLength()).mapToObj(i -> arguments.item(i).getTextContent())
                .filter(argument -> !argument.equals("-Werror")).toList();
    }

    private static String text(Element in, String name) {
        var found = in.getElementsByTagName(name);
        return found.getLength() == 0 ? "" : found.item(0).getTextContent().strip();
    }

    private static Element read(Path pom) throws IOException {
        try {
            return DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(pom.toFile())
                    .getDocumentElement();
        } catch (SAXException | ParserConfigurationException e) {
            throw new IOException(pom + ": " + e.getMessage(), e);
        }
    }
}
