---
# README.md of the collection explains these.
ha_cluster: {}
ha_cluster_cluster_name: my-cluster
ha_cluster_start_on_boot: true
ha_cluster_extra_packages: []
ha_cluster_fence_agent_packages: []
ha_cluster_cluster_properties: []
ha_cluster_resource_defaults: {}
ha_cluster_resource_operation_defaults: {}
ha_cluster_resource_primitives: []
ha_cluster_resource_groups: []
ha_cluster_resource_clones: []
ha_cluster_constraints_location: []
ha_cluster_constraints_colocation: []
ha_cluster_constraints_order: []

quorate_package: quorate
quorate_package_file: ""
quorate_arbiter: false
quorate_watchdog: ""
quorate_configuration: ""
quorate_timeout: 5min
