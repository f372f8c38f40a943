package org.quorate.watching;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.demo.WebVip;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.Relay;

/** Uses the page by keyboard in Debian's Chromium, through a failover. Pictures go to target/watching. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PageTrial {

    private static final String MARKUP = "<img/src=x/onerror=document.title='owned'>";

    private static final String SERVICE = "[data-service=service]";

    private WatchedCluster cluster;
    private ClusterUnderTest test;
    private Browser browser;
    private String token = "";

    @BeforeAll
    void start(@TempDir Path profile) throws IOException {
        cluster = WatchedCluster.start();
        test = cluster.test();
        cluster.crm("configure primitive disk ocf:pacemaker:Stateful op monitor interval=10s op monitor "
                + "interval=9s role=Promoted");
        cluster.crm("configure clone disks disk meta promotable=true");
        cluster.crm("configure primitive ipmi stonith:fence_lab params pcmk_host_list=n1,n2,n3");
        cluster.crm("configure order disk-first Optional: disks:promote service:start");
        token = cluster.grant("alice", "operate");
        browser = new Browser(profile);
    }

    @AfterAll
    void end() throws IOException {
        browser.close();
        cluster.close();
    }

    @BeforeEach
    void mend() throws IOException {
        test.mend();
        browser.look(1200, 720, "light");
    }

    @AfterEach
    void noScriptHasFailed() {
        assertThat(browser.errors()).isEmpty();
    }

    private void await(String selector, String text) {
        test.await(selector + " shows " + text, ClusterUnderTest.RECOVERY,
                () -> browser.text(selector).contains(text));
    }

    private Relay logIn(LabNode node, String with) throws IOException {
        return WatchedCluster.logIn(test, browser, node, with);
    }

    private void view(String name, String text) throws IOException {
        browser.evaluate("location.hash = '" + name + "'");
        await("#view", text);
        browser.photograph(name);
    }

    private void awaitPlace(LabNode node) {
        await(SERVICE + " > :nth-child(2)", node.name());
    }

    /** Opens the dialog of the example's group, and returns the plan of one of its buttons. */
    private String plan(String action) throws IOException {
        browser.press("service service");
        await("#dialog", "Clean up");
        browser.photograph("service");
        browser.press(action);
        await("#dialog", "Do it");
        return browser.text("#dialog");
    }

    private void confirm() throws IOException {
        browser.press("confirm");
        test.await("the dialog closes", ClusterUnderTest.RECOVERY,
                () -> browser.evaluate("document.getElementById('dialog').open").equals("false"));
    }

    private void assertFitsAPhone(String name, String text) throws IOException {
        browser.look(390, 1000, "dark");
        view(name, text);
        browser.photograph("phone-" + name);
        assertThat(browser.evaluate("document.documentElement.scrollWidth <= innerWidth")).isEqualTo("true");
    }

    @Test
    void showsAFailoverAndItsIncident() throws IOException {
        var victim = test.active("web");
        try (var _ = logIn(test.another(victim), token)) {
            await(SERVICE, "If " + victim.name() + " dies\n\nIt serves on");
            await(SERVICE, "on record");
            await("#verdict", "survive");
            assertThat(browser.text(SERVICE)).contains("10.77.0.100").containsPattern("since .* UTC");
            browser.photograph("healthy");
            victim.kill9();
            await("#verdict", "Last failover");
            await("#verdict", "Degraded");

            assertThat(browser.text("#verdict")).contains("Degraded", victim.name() + " is offline");
            awaitPlace(test.active("web"));
            await(SERVICE, "It stays down: no quorum");
            browser.photograph("failover");
            view("incidents", victim.name());
            view("constraints", "disks");
            view("survive", "no quorum");
            view("nodes", "Lost since");
            assertFitsAPhone("services", "on record");
            assertFitsAPhone("nodes", "The lease of");
            assertFitsAPhone("configuration", "Changed by");
        }
    }

    @Test
    void movesAfterShowingThePlan() throws IOException {
        var target = test.another(test.active("web"));
        try (var _ = logIn(target, token)) {
            awaitPlace(test.active("web"));

            assertThat(plan("move " + target.name())).contains("start on " + target.name(), "About ");
            assertThat(test.active("web")).isNotEqualTo(target);
            browser.photograph("plan");
            confirm();
            awaitPlace(target);
        }
    }

    @Test
    void restartsStopsAndStartsAfterShowingThePlan() throws IOException {
        var node = test.active("web");
        var server = WebVip.serverPid(node);
        cluster.crm("resource meta vip set target-role Started");
        try (var _ = logIn(node, token)) {
            awaitPlace(node);
            assertThat(plan("restart")).contains("web: stop on " + node.name() + ", start on");
            confirm();
            cluster.crm("cluster wait");
            assertThat(WebVip.serverPid(node)).isNotEqualTo(server);

            assertThat(plan("stop")).contains("will stay down", "vip: stop on");
            confirm();
            await(SERVICE, "no node");
            assertThat(plan("start")).contains("web: start on");
            confirm();
            await(SERVICE, "running");
        }
    }

    @Test
    void findsOneOfAThousandResourcesAndWhoChangedIt() throws IOException {
        var loaded = test.node("n1").exec(List.of("sh", "-c", "seq -f 'primitive r%g ocf:quorate:Dummy meta "
                + "target-role=Stopped' 1000 >/run/disk/many.crm"), ClusterUnderTest.RECOVERY);
        assertThat(loaded.succeeded()).isTrue();
        test.crm(test.node("n1"), "configure", "load", "update", "/run/disk/many.crm");
        long version = test.status().whole("configurationVersion");
        try (var _ = logIn(test.node("n1"), token)) {
            await("#view", "These are 50 of 1003");
            browser.evaluate("document.getElementById('search').focus()");
            browser.enter("r777");
            await("#view", "r777");
            assertThat(browser.evaluate("document.querySelectorAll('[data-service]').length")).isEqualTo("1");
            view("configuration", "Changed by root on n1");
        } finally {
            cluster.crm("changes undo " + version);
        }
    }

    @Test
    void plotsADrillBesideItsForecast() throws IOException {
        try (var _ = logIn(test.another(test.active("web")), cluster.grant("bob", "admin"))) {
            view("survive", "Drill");
            browser.press("drill " + test.active("web").name());
            await("#dialog", "service is away for");
            browser.press("confirm");
            await("#dialog", "recorded");

            assertThat(browser.text("#dialog")).contains("forecast for service");
            browser.photograph("drill");
        }
    }

    @Test
    void showsAChangeAsTextAndUndoesIt() throws IOException {
        cluster.crm("-m " + MARKUP + " node standby n3");
        long version = test.status().whole("configurationVersion");
        try (var _ = logIn(test.node("n1"), token)) {
            view("nodes", "End standby");
            view("changes", MARKUP);
            browser.press("change " + version);
            await("#dialog", "standby=on");
            browser.photograph("diff");
            browser.press("undo");
            await("#dialog", "Do it");
            browser.press("confirm");

            test.awaitView("n3 is online", ClusterUnderTest.RECOVERY, now -> now.standby().isEmpty());
            assertThat(browser.evaluate("document.querySelectorAll('main img').length")).isEqualTo("0");
        }
    }

    @Test
    void saysWhenItHasNoQuorumAndWhenItIsStale() throws IOException {
        var node = test.node("n1");
        try (var _ = logIn(node, token)) {
            view("nodes", "Links");
            test.node("n2").kill9();
            test.node("n3").kill9();
            await("#verdict", "No quorum");
            browser.photograph("no-quorum");
            node.kill9();
            await("#stale", "Not live");
            browser.photograph("stale");

            assertThat(browser.evaluate("[...document.querySelectorAll('#stale a')].map(a => a.hostname)"))
                    .isEqualTo("10.77.0.2,10.77.0.3");
        }
    }

    @Test
    void theLinkToAnotherNodeOpensItsPageWithoutANewLogin() throws IOException {
        try (var _ = logIn(test.node("n1"), token);
                var second = WatchedCluster.relay(test, test.node("n2"))) {
            await("#who", "alice (operate) on n1");
            test.node("n1").kill9();
            await("#stale", "Open the page of n2");

            // The browser reaches the lab only through relays.
            browser.evaluate("document.querySelector('#stale a').host = '" + second.address() + "'");
            browser.evaluate("document.querySelector('#stale a').click()");

            await("#who", "alice (operate) on n2");
            await("#verdict", "n1 is offline");
            assertThat(browser.evaluate("location.href")).doesNotContain(token);
        }
    }

    @Test
    void aWrongTokenAndAnotherSiteGetNothing() throws IOException {
        try (var _ = logIn(test.node("n1"), "qt_wrong")) {
            await("#refused", "wrong");
        }
        try (var own = logIn(test.node("n1"), token)) {
            view("nodes", "Links");
            long version = test.status().whole("configurationVersion");
            browser.open("about:blank");
            browser.evaluate("fetch('https://" + own.address() + "/v1/undo', {method: 'POST', mode: "
                    + "'no-cors', credentials: 'include', body: '{\"version\": " + version + "}'})");

            assertThat(test.status().whole("configurationVersion")).isEqualTo(version);
        }
    }

    /** From the commit's own time to the change of the page's text, by this machine's clock. */
    @Test
    void timesHowSoonAChangeIsShown() throws IOException {
        var delays = new ArrayList<Long>();
        try (var _ = logIn(test.node("n1"), token)) {
            view("nodes", "Links");
            for (int i = 0; i < 20; i++) {
                var wanted = i % 2 == 0;
                browser.evaluate("void (window.shown = new Promise(done => new MutationObserver(() => "
                        + "document.querySelector('#view').innerText.includes('End cluster') === "
                        + wanted + " && done(Date.now())).observe(document.body, {childList: true, subtree: "
                        + "true})))");
                test.crm(test.node("n2"), "configure", "property", "maintenance-mode=" + wanted);
                var committed = test.cluster().get(test.node("n2"), "/v1/history/changes").orElseThrow()
                        .field("changes").items().getFirst().field("at").instant();
                delays.add(Long.parseLong(browser.evaluate("window.shown")) - committed.toEpochMilli());
            }
        }
        assertThat(delays).allMatch(delay -> delay >= 0);
        Collections.sort(delays);
        Files.writeString(WatchedCluster.result("page.txt"), "a commit on another node is on the page after "
                + delays.get(10) + " ms (median of 20), at most " + delays.getLast() + " ms\n");
    }
}
