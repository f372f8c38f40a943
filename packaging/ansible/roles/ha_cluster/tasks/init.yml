---
# Its output has tokens.
- name: Make a cluster of this machine
  ansible.builtin.shell:
    cmd: >-
      quorate -t {{ quorate_timeout | quote }} cluster init -y
      -n {{ ([ha_cluster_cluster_name] + __quorate_options) | map('quote') | join(' ') }} >/dev/null
    creates: /etc/quorate/quorated.conf

# Slow machines need it to join.
- name: Set failure-detection
  ansible.builtin.command:
    argv: [quorate, configure, property, "failure-detection={{ item.value }}"]
  loop: "{{ ha_cluster_cluster_properties | map(attribute='attrs') | flatten | selectattr('name', 'eq', 'failure-detection') | list }}"
  changed_when: true
