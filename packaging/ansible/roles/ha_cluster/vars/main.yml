---
__quorate_known: "{{ (lookup('file', role_path ~ '/defaults/main.yml') | from_yaml).keys() | list }}"
# These concern only pcsd, Red Hat's repositories, or keys that Quorate makes itself.
__quorate_needless: ^ha_cluster_(hacluster_|pcs|enable_repos|.*_key_src$|cluster_present$)

__quorate_hosts: "{{ ansible_play_hosts | map('extract', hostvars, '__quorate_host') | list }}"
__quorate_members: "{{ __quorate_hosts | selectattr('is_member') | map(attribute='name') | list }}"
__quorate_newcomers: "{{ __quorate_hosts | rejectattr('is_member') | map(attribute='name') | list }}"
# The data node that makes the tokens and loads the configuration. The one that ran init comes first.
__quorate_desk: >-
  {{ ((__quorate_hosts | selectattr('has_set_up') | list) + (__quorate_hosts | selectattr('is_member') | list) + __quorate_hosts)
     | rejectattr('is_arbiter') | first }}

__quorate_options: >-
  {{ (['-i'] | product(ha_cluster.corosync_addresses | default([])) | flatten)
     + (['-w', quorate_watchdog] if quorate_watchdog else []) + (['--arbiter'] if quorate_arbiter | bool else []) }}
__quorate_copy: /var/cache/{{ quorate_package_file | basename }}
