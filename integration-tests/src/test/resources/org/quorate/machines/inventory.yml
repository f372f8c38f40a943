---
all:
  hosts:
    n1: {ansible_host: 10.77.0.1}
    n2: {ansible_host: 10.77.0.2}
    arb: {ansible_host: 10.77.0.3}
  vars:
    ansible_python_interpreter: /usr/bin/python3
    ansible_pipelining: true
    ansible_ssh_private_key_file: /run/disk/key
    ansible_ssh_common_args: -F /dev/null -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null
    ha_cluster: {corosync_addresses: ["{{ ansible_host }}"]}
    ha_cluster_hacluster_password: needless
    ha_cluster_cluster_properties:
      - attrs: [{name: failure-detection, value: 10s}, {name: start-failure-is-fatal, value: false}]
    ha_cluster_resource_defaults:
      meta_attrs: [{attrs: [{name: resource-stickiness, value: "{{ stickiness | default(100) }}"}]}]
    ha_cluster_resource_groups:
      - {id: site, resource_ids: [vip], meta_attrs: [{attrs: [{name: description, value: 'a "b" \ ü; $c'}]}]}
    ha_cluster_resource_clones: [{resource_id: state, promotable: true}]
    ha_cluster_constraints_location:
      - {resource: {id: site}, node: n1, options: [{name: score, value: 20}]}
    ha_cluster_constraints_colocation:
      - {resource_follower: {id: site}, resource_leader: {id: state-clone, role: promoted}}
    ha_cluster_constraints_order:
      - resource_first: {id: state-clone, action: promote}
        resource_then: {id: site}
        options: [{name: symmetrical, value: false}]
    quorate_configuration: primitive state ocf:quorate:Stateful
