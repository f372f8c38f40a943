<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" epoch="5" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" cib-last-written="Fri Dec 25 18:23:49 2026" update-origin="n1" update-client="cibadmin" update-user="root">
  <configuration>
    <crm_config>
      <cluster_property_set id="o">
        <nvpair id="o1" name="stonith-enabled" value="false"/>
        <nvpair id="o2" name="dc-version" value="2.1.5-x"/>
        <nvpair id="o3" name="cluster-infrastructure" value="corosync"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1"/>
      <node id="2" uname="n2">
        <instance_attributes id="a2">
          <nvpair id="a22" name="site" value="b"/>
        </instance_attributes>
      </node>
      <node id="3" uname="n3">
        <instance_attributes id="a3">
          <nvpair id="a33" name="standby" value="on"/>
        </instance_attributes>
      </node>
      <node id="4" uname="n4"/>
      <node id="5" uname="n5">
        <instance_attributes id="a5">
          <nvpair id="a55" name="maintenance" value="on"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="a" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="am">
          <nvpair id="am1" name="migration-threshold" value="3"/>
        </meta_attributes>
        <operations>
          <op id="ao" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="off" class="systemd" type="x">
        <meta_attributes id="om">
          <nvpair id="om1" name="target-role" value="Stopped"/>
        </meta_attributes>
      </primitive>
      <primitive id="un" class="lsb" type="x">
        <meta_attributes id="um">
          <nvpair id="um1" name="is-managed" value="false"/>
        </meta_attributes>
      </primitive>
      <primitive id="bad" class="lsb" type="x"/>
      <group id="g">
        <primitive id="g1" class="ocf" provider="heartbeat" type="Dummy"/>
        <primitive id="g2" class="ocf" provider="heartbeat" type="Dummy"/>
      </group>
      <clone id="c">
        <primitive id="cp" class="ocf" provider="heartbeat" type="Dummy"/>
      </clone>
      <clone id="cg">
        <group id="gg">
          <primitive id="gp" class="ocf" provider="heartbeat" type="Dummy"/>
        </group>
      </clone>
      <clone id="u">
        <meta_attributes id="uum">
          <nvpair id="uum1" name="globally-unique" value="true"/>
          <nvpair id="uum2" name="clone-max" value="2"/>
        </meta_attributes>
        <primitive id="up" class="ocf" provider="heartbeat" type="Dummy"/>
      </clone>
      <clone id="ms">
        <meta_attributes id="mm">
          <nvpair id="mm1" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="db" class="ocf" provider="heartbeat" type="Stateful"/>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="cli-ban-a-on-n2" rsc="a" node="n2" score="-INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="s1">
          <nvpair id="f1" name="fail-count-a#monitor_10000" value="2"/>
          <nvpair id="f2" name="last-failure-a#monitor_10000" value="1798000000"/>
          <nvpair id="f3" name="master-db" value="10"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="a" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="a_last_failure_0" operation_key="a_monitor_10000" operation="monitor" transition-key="1:1:0:x" transition-magic="0:7;1:1:0:x" call-id="1" rc-code="7" op-status="0" interval="10000" last-rc-change="1798000000" exec-time="12" queue-time="0" exit-reason="gone"/>
            <lrm_rsc_op id="a_last_0" operation_key="a_start_0" operation="start" transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1798000000" exec-time="12" queue-time="0"/>
            <lrm_rsc_op id="a_monitor_10000" operation_key="a_monitor_10000" operation="monitor" transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x" call-id="4" rc-code="0" op-status="0" interval="10000" last-rc-change="1798000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="un" class="lsb" type="x">
            <lrm_rsc_op id="un_last_0" operation_key="un_start_0" operation="start" transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1798000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="bad" class="lsb" type="x">
            <lrm_rsc_op id="bad_last_failure_0" operation_key="bad_stop_0" operation="stop" transition-key="1:1:0:x" transition-magic="0:1;1:1:0:x" call-id="3" rc-code="1" op-status="0" interval="0" last-rc-change="1798000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="g1" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="g1_last_0" operation_key="g1_start_0" operation="start" transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1798000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="cp" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="cp_last_0" operation_key="cp_start_0" operation="start" transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1798000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="gp" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="gp_last_0" operation_key="gp_start_0" operation="start" transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1798000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="up:0" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="up:0_last_0" operation_key="up:0_start_0" operation="start" transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1798000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="heartbeat" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation_key="db_promote_0" operation="promote" transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1798000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="db" class="ocf" provider="heartbeat" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1798000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="cp" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="cp_last_0" operation_key="cp_start_0" operation="start" transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1798000000" exec-time="12" queue-time="0"/>
            <lrm_rsc_op id="cp_last_failure_0" operation_key="cp_monitor_1000" operation="monitor" transition-key="1:1:0:x" transition-magic="0:1;1:1:0:x" call-id="4" rc-code="1" op-status="0" interval="1000" last-rc-change="1798000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member">
</node_state>
    <node_state id="5" uname="n5" in_ccm="true" crmd="online" join="member" expected="member">
</node_state>
  </status>
</cib>
