package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("clusters")
class AzureEndpointTest {

    private static final String INTERFACES = "machines=n1:nic1 n2:Nic2/Data";
    private static final String CLASSIC = "kind=classic";

    private Namespace node;
    private FakeCloud azure;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        node = Namespace.in(folder);
        azure = FakeCloud.in(folder.resolve("azure"), "az", node);
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private Namespace.Ended agent(String on, String action, String... parameters) {
        var all = new ArrayList<>(List.of(azure.command(), "CRM_meta_on_node=" + on));
        all.addAll(List.of(parameters));
        return node.agent("AzureEndpoint", action, all.toArray(String[]::new));
    }

    private static String[] kind(String kind) {
        return switch (kind) {
            case "pool", "nat-rule" -> new String[]{"kind=" + kind, INTERFACES, "resource_group=g",
                    "load_balancer=lb", "name=mysql"};
            case "address" -> new String[]{"kind=address", INTERFACES, "resource_group=g", "ip=10.0.0.9"};
            case "route" -> new String[]{"kind=route", "machines=n1:10.0.0.4 n2:10.0.0.5", "resource_group=g",
                    "route_table=t", "name=mysql", "ip=10.9.9.9"};
            default -> new String[]{CLASSIC, "machines=n1:VM1 n2:VM2", "port=3306"};
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"pool", "nat-rule", "address", "route", "classic"})
    void movesTheEndpointBetweenNodes(String kind) throws IOException {
        assertThat(agent("n1", "monitor", kind(kind)).status()).isEqualTo(7);
        assertThat(agent("n1", "start", kind(kind))).isEqualTo(new Namespace.Ended(0, ""));
        assertThat(agent("n1", "start", kind(kind)).status()).isZero();
        assertThat(agent("n1", "monitor", kind(kind)).status()).isZero();
        assertThat(agent("n2", "monitor", kind(kind)).status()).isEqualTo(7);

        // The first node has died without releasing anything.
        assertThat(agent("n2", "start", kind(kind))).isEqualTo(new Namespace.Ended(0, ""));

        assertThat(agent("n1", "monitor", kind(kind)).status()).isEqualTo(7);
        assertThat(agent("n2", "monitor", kind(kind)).status()).isZero();
        assertThat(agent("n1", "stop", kind(kind)).status()).isZero();
        assertThat(agent("n2", "monitor", kind(kind)).status()).as("after a stop elsewhere").isZero();
        assertThat(agent("n2", "stop", kind(kind)).status()).isZero();
        assertThat(agent("n2", "monitor", kind(kind)).status()).isEqualTo(7);
    }

    @Test
    void callsTheClassicCommandWithTheExpectedArguments() throws IOException {
        azure.set("has/vm-VM1", "data:    tcp-3306-3306  tcp");

        agent("n2", "start", kind("classic"));

        assertThat(azure.calls()).containsSubsequence("vm endpoint list VM1", "vm endpoint list VM2",
                "vm endpoint delete VM1 tcp-3306-3306", "vm endpoint create -o tcp VM2 3306 3306",
                "vm endpoint list VM2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1:DB1VMNic", "n1:DB1VMNic/ipconfigDB1", "n1:DB1VMNic/ipconfigdb1"})
    void findsTheConfigurationThatAzureNamedAfterTheMachine(String machines) throws IOException {
        azure.set("configurations-DB1VMNic", "ipconfigDB1");
        var rule = with(kind("nat-rule"), "machines=" + machines);

        assertThat(agent("n1", "start", rule)).isEqualTo(new Namespace.Ended(0, ""));
        assertThat(agent("n1", "stop", rule)).isEqualTo(new Namespace.Ended(0, ""));
        assertThat(agent("n1", "monitor", rule).status()).isEqualTo(7);
    }

    @ParameterizedTest
    @CsvSource({"pool, name=MySQL, g", "nat-rule, load_balancer=LB, g", "pool, load_balancer=net/lb, net",
            "nat-rule, load_balancer=net/LB, net"})
    void aBalancerMayBeTypedInAnyCaseAndBeInAnotherGroup(String kind, String typed, String group)
            throws IOException {
        azure.set("balancer-group", group);
        var parameters = with(kind(kind), typed);
        agent("n1", "start", parameters);

        assertThat(agent("n2", "start", parameters)).isEqualTo(new Namespace.Ended(0, ""));
        assertThat(agent("n2", "stop", parameters)).isEqualTo(new Namespace.Ended(0, ""));
        assertThat(agent("n1", "monitor", parameters).status()).isEqualTo(7);
    }

    @Test
    void anAddressWithACapitalInItsNameMoves() {
        var address = with(kind("address"), "name=VIP");
        agent("n1", "start", address);

        assertThat(agent("n2", "start", address)).isEqualTo(new Namespace.Ended(0, ""));
        assertThat(agent("n2", "stop", address)).isEqualTo(new Namespace.Ended(0, ""));
    }

    @Test
    void theSameAddressOfAnotherMachineIsLeftAlone() throws IOException {
        azure.set("has/addresses", "10.0.0.9\t/x/networkInterfaces/other/ipConfigurations/second");

        assertThat(agent("n1", "start", kind("address")).status()).isZero();

        assertThat(azure.calls()).noneMatch(call -> call.contains("delete"));
    }

    @Test
    void triesAgainWhenThereAreTooManyRequests() throws IOException {
        azure.set("throttle", "2");

        assertThat(agent("n1", "start", kind("pool")).status()).isZero();

        assertThat(azure.calls()).hasSize(7);
    }

    @Test
    void waitsForAnAddressThatAzureHasNotFreedYet() throws IOException {
        azure.set("throttle", "1");
        azure.set("busy", "(PrivateIPAddressIsBeingCleanedUp) The address is being cleaned up.");

        assertThat(agent("n1", "start", kind("address")).status()).isZero();
    }

    @Test
    void givesUpWhenThrottledForTooLong() throws IOException {
        azure.set("throttle", "1000");

        var ended = agent("n1", "start", with(kind("pool"), "CRM_meta_timeout=5000"));

        assertThat(ended.status()).isEqualTo(1);
        assertThat(ended.text()).contains("ocf-exit-reason:").contains("TooManyRequests");
        assertThat(azure.calls()).hasSizeBetween(2, 5);
    }

    @ParameterizedTest
    @CsvSource({"start,1", "stop,1", "monitor,7"})
    void endsInTimeWhenAzureHangs(String action, int status) throws IOException {
        azure.set("hang", "");

        var ended = agent("n1", action, with(kind("pool"), "CRM_meta_timeout=2000"));

        assertThat(ended).isEqualTo(new Namespace.Ended(status, "ocf-exit-reason:'" + azure.command()
                .substring("command=".length()) + " network lb' did not answer within 1 s\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"start", "stop"})
    void aChangeThatAzureDidNotMakeHasFailed(String action) throws IOException {
        if (action.equals("stop")) {
            assertThat(agent("n1", "start", kind("pool")).status()).isZero();
        }
        azure.set("deaf", "");

        var ended = agent("n1", action, with(kind("pool"), "CRM_meta_timeout=3000"));

        assertThat(ended.status()).isEqualTo(1);
        assertThat(ended.text()).startsWith("ocf-exit-reason:the cloud was told to ")
                .contains("pool mysql", "nic1", "it still says that the owner is: ");
    }

    @Test
    void reportsTheReasonForARefusal() throws IOException {
        azure.set("refuse", "(AuthorizationFailed) The client has no right");

        var ended = agent("n1", "start", kind("nat-rule"));

        assertThat(ended.status()).isEqualTo(1);
        assertThat(ended.text()).contains("(AuthorizationFailed) The client has no right");
        assertThat(azure.calls()).as("no second try").hasSize(1);
    }

    @Test
    void aMonitorWithoutAnAnswerIsDegradedForAsLongAsThatLasts() throws IOException {
        var recurring = with(kind("pool"), "CRM_meta_interval=60000");
        agent("n1", "start", kind("pool"));
        azure.set("refuse", "(InternalServerError) oops");

        for (int run = 0; run < 5; run++) {
            var ended = agent("n1", "monitor", recurring);
            assertThat(ended.status()).isEqualTo(190);
            assertThat(ended.text()).contains("ocf-exit-reason:cannot tell", "oops");
        }

        azure.unset("refuse");
        assertThat(agent("n1", "monitor", recurring).status()).isZero();
    }

    @Test
    void patienceLimitsTheMonitorsWithoutAnAnswer() throws IOException {
        var recurring = with(with(kind("pool"), "CRM_meta_interval=60000"), "patience=2");
        agent("n1", "start", kind("pool"));
        azure.set("refuse", "(InternalServerError) oops");

        assertThat(agent("n1", "monitor", recurring).status()).isEqualTo(190);
        assertThat(agent("n1", "monitor", recurring).status()).isEqualTo(1);

        azure.unset("refuse");
        assertThat(agent("n1", "monitor", recurring).status()).isZero();
        azure.set("refuse", "(InternalServerError) oops");
        assertThat(agent("n1", "monitor", recurring).status()).as("counted anew").isEqualTo(190);
    }

    @Test
    void withoutAnAnswerTheOwnerIsNotHidden() throws IOException {
        agent("n1", "start", kind("pool"));
        azure.set("refuse", "(InternalServerError) oops");

        assertThat(agent("n1", "monitor", kind("pool")).status()).isEqualTo(190);
        assertThat(agent("n1", "stop", kind("pool")).status()).isEqualTo(1);
        assertThat(agent("n1", "monitor", kind("pool")).status()).as("after the failed stop").isEqualTo(1);
    }

    @Test
    void withoutAnAnswerNoOwnerIsMadeUp() throws IOException {
        azure.set("refuse", "(InternalServerError) oops");

        assertThat(agent("n1", "monitor", kind("pool")).status()).isEqualTo(7);
        assertThat(agent("n1", "start", kind("pool")).status()).isEqualTo(1);
        assertThat(agent("n1", "stop", kind("pool")).status()).as("it asked for nothing").isZero();
    }

    @Test
    void aPoolWithAnotherNodeInItHasFailed() throws IOException {
        agent("n1", "start", kind("pool"));
        azure.set("has/pool-mysql", "/x/networkInterfaces/nic1/ipConfigurations/ipconfig1\n"
                + "/x/networkInterfaces/nic9/ipConfigurations/ipconfig1");

        var ended = agent("n1", "monitor", kind("pool"));

        assertThat(ended).isEqualTo(new Namespace.Ended(1,
                "ocf-exit-reason:pool mysql does not belong to this node alone: nic1/ipconfig1 "
                        + "nic9/ipconfig1\n"));
    }

    @ParameterizedTest
    @CsvSource({"kind=rule,kind 'rule' is not one of pool",
            "machines=n2:nic2,machines has no entry for node n1",
            "machines=nic1,'machines: ''nic1'' is not NODE:MACHINE'", "name=,parameter name is not set",
            "load_balancer=,parameter load_balancer is not set", "patience=0,patience '0' is not",
            "load_balancer=a/b/c,is not NAME or GROUP/NAME", "command=,parameter command is not set"})
    void refusesInvalidParameters(String parameter, String why) {
        var ended = agent("n1", "validate-all", with(kind("pool"), parameter));

        assertThat(ended.status()).isEqualTo(6);
        assertThat(ended.text()).contains(why);
    }

    /** Examples are an arbiter and a node outside the cloud. */
    @Test
    void reportsStoppedOnANodeOutsideTheCloud() {
        assertThat(agent("n3", "monitor", kind("pool")).status()).isEqualTo(7);
        assertThat(agent("n3", "stop", kind("pool")).status()).isZero();
        assertThat(agent("n3", "start", kind("pool")).status()).isEqualTo(6);
    }

    @Test
    void isNotInstalledWithoutTheCommand() {
        assertThat(agent("n1", "monitor", with(kind("pool"), "command=/no/such/az")).status()).isEqualTo(5);
    }

    private static String[] with(String[] parameters, String more) {
        var all = new ArrayList<>(List.of(parameters));
        all.add(more);
        return all.toArray(String[]::new);
    }
}
