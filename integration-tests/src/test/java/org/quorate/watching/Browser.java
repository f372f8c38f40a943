package org.quorate.watching;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.TimeUnit;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;

/** One tab of a headless Chromium, driven over its DevTools pipe. It can reach only 127.0.0.1. */
final class Browser implements AutoCloseable {

    private static final String START = """
            exec chromium --headless --no-sandbox --disable-gpu --no-proxy-server \\
                --disable-background-networking \\
                --host-resolver-rules='MAP * ~NOTFOUND, EXCLUDE 127.0.0.1' --ignore-certificate-errors \\
                --user-data-dir="$0" --remote-debugging-pipe 3<&0 4>&1 </dev/null >/dev/null 2>&1""";

    private final Process process;
    private final Scanner messages;
    private final List<String> errors = new ArrayList<>();
    private String session = "";
    private long calls;

    Browser(Path profile) throws IOException {
        process = new ProcessBuilder("sh", "-c", START, profile.toString()).start();
        messages = new Scanner(process.getInputStream(), StandardCharsets.UTF_8).useDelimiter("\0");
        var tab = call("Target.createTarget", Json.object().put("url", "about:blank")).text("targetId");
        session = call("Target.attachToTarget", Json.object().put("targetId", tab).put("flatten", true))
                .text("sessionId");
        call("Runtime.enable", Json.object());
    }

    private JsonAt call(String method, Json.Fields parameters) throws IOException {
        var request = Json.object().put("id", ++calls).put("method", method).put("params", parameters.done())
                .putUnlessEmpty("sessionId", session);
        process.getOutputStream().write((request.done().line() + "\0").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
        while (messages.hasNext()) {
            var text = messages.next();
            if (text.startsWith("{\"id\":" + calls + ",")) {
                return JsonAt.root(Json.read(text.getBytes(StandardCharsets.UTF_8))).maybe("result")
                        .orElseThrow(() -> new IOException(method + ": " + text));
            }
            if (text.contains("\"Runtime.exceptionThrown\"")) {
                errors.add(text);
            }
        }
        throw new IOException("Chromium has ended");
    }

    void open(String url) throws IOException {
        call("Page.navigate", Json.object().put("url", url));
    }

    /** The value of an expression, or of its promise, as text. */
    String evaluate(String expression) throws IOException {
        return call("Runtime.evaluate", Json.object().put("awaitPromise", true)
                .put("expression", "Promise.resolve().then(() => " + expression + ").then(String, String)"))
                .field("result").text("value", "");
    }

    String text(String selector) throws IOException {
        return evaluate("document.querySelector(" + Json.text(selector).line() + ")?.innerText ?? ''");
    }

    /** Moves the focus to a button with the Tab key, and presses Enter. */
    void press(String key) throws IOException {
        for (int tabs = 0; tabs < 100; tabs++) {
            if (evaluate("document.activeElement.dataset.key").equals(key)) {
                strike("Enter", 13, "\r");
                return;
            }
            strike("Tab", 9, "");
        }
        throw new AssertionError("the keyboard does not reach '" + key + "' in: " + text("body"));
    }

    /** Types into the field that has the focus, and presses Enter. */
    void enter(String text) throws IOException {
        call("Input.insertText", Json.object().put("text", text));
        strike("Enter", 13, "\r");
    }

    private void strike(String key, int code, String text) throws IOException {
        for (var type : List.of("keyDown", "keyUp")) {
            call("Input.dispatchKeyEvent", Json.object().put("type", type).put("key", key)
                    .put("windowsVirtualKeyCode", code).put("text", text));
        }
    }

    /** @param scheme light or dark */
    void look(int width, int height, String scheme) throws IOException {
        call("Emulation.setDeviceMetricsOverride", Json.object().put("width", width).put("height", height)
                .put("deviceScaleFactor", 1).put("mobile", false));
        call("Emulation.setEmulatedMedia", Json.object().put("features",
                new Json.Arr(List
                        .of(Json.object().put("name", "prefers-color-scheme").put("value", scheme).done()))));
    }

    void photograph(String name) throws IOException {
        Files.write(WatchedCluster.result(name + ".png"),
                Base64.getDecoder().decode(call("Page.captureScreenshot", Json.object()).text("data")));
    }

    /** The exceptions that no script has caught. */
    List<String> errors() {
        return List.copyOf(errors);
    }

    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
        process.onExit().completeOnTimeout(process, 10, TimeUnit.SECONDS).join().destroyForcibly();
    }
}
