package org.quorate.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.quorate.cib.Cib;
import org.quorate.cib.XmlReader;
import org.quorate.model.Role;

class ReportTest {

    /**
     * Galera's agent joins any promoted instance. If a pending promotion counted, it would wait for itself.
     */
    @Test
    void anInstanceIsNotPromotedWhileItsPromotionIsUnderWay() {
        var report = Report.of(new Cib(XmlReader.read("""
                <cib><configuration><nodes><node id="1" uname="n1"/></nodes><resources>
                <master id="c"><primitive id="a" class="ocf" provider="p" type="t"/></master>
                </resources></configuration><status>
                <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
                <lrm><lrm_resources><lrm_resource id="a" class="ocf" provider="p" type="t">
                <lrm_rsc_op id="s" operation="start" call-id="1" rc-code="0" op-status="0" interval="0"/>
                <lrm_rsc_op id="p" operation="promote" call-id="2" rc-code="193" op-status="-1" interval="0"/>
                </lrm_resource></lrm_resources></lrm></node_state></status></cib>""")), Instant.EPOCH);

        assertThat(Report.places(report.named("c").getFirst())).extracting(Report.Place::role)
                .containsExactly(Role.UNPROMOTED);
    }
}
