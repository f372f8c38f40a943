package org.quorate.api.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;
import org.quorate.api.FakeControl;
import org.quorate.model.Role;
import org.quorate.state.Activity;

class ClusterSnapshotTest {

    /** A lapse that ends during the call would otherwise vouch for the state from before its end. */
    @Test
    void theStateIsNoOlderThanTheWordThatTheNodeIsInTouch() {
        var control = new FakeControl();
        var catchingUp = (ClusterView) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[]{ClusterView.class}, (_, method, arguments) -> {
                    if (method.getName().equals("inTouch")) {
                        control.runs("web", FakeControl.N2, new Activity.Failing(Role.STARTED, "monitor_0"));
                    }
                    return method.invoke(control, arguments);
                });

        assertThat(ClusterSnapshot.of(catchingUp).state()).isEqualTo(control.state());
    }
}
