---
- name: Refuse variables that would be ignored
  ansible.builtin.fail:
    msg: This role does not support {{ item }}. Remove it, and write what it configures into quorate_configuration.
  loop: "{{ query('varnames', '^ha_cluster_') | difference(__quorate_known) | reject('match', __quorate_needless) | list }}"
  when: lookup('vars', item) is truthy

- name: Refuse what this role cannot do
  ansible.builtin.assert:
    that:
      - ha_cluster_cluster_present | default(true) | bool
      - ansible_play_batch == ansible_play_hosts_all
      - lookup('template', 'cluster.crm.j2') is string
    fail_msg: This role removes no cluster. It needs all machines of the play at once, so do not set serial.
    quiet: true

- name: Look for a cluster
  ansible.builtin.shell: |
    [ ! -e /etc/quorate/quorated.conf ] || echo member
    [ ! -d /etc/quorate/setup ] || echo set-up
    [ ! -d /run/systemd/system ] || echo systemd
    ! /usr/lib/quorate/lib/helpers/crm_node -n >/dev/null 2>&1 || echo running
  register: __quorate_found
  changed_when: false
  check_mode: false

- name: Note what each machine is
  ansible.builtin.set_fact:
    __quorate_host:
      name: "{{ inventory_hostname }}"
      is_arbiter: "{{ quorate_arbiter | bool }}"
      is_member: "{{ 'member' in __quorate_found.stdout_lines }}"
      is_running: "{{ 'running' in __quorate_found.stdout_lines }}"
      has_set_up: "{{ 'member' in __quorate_found.stdout_lines and 'set-up' in __quorate_found.stdout_lines }}"
      has_systemd: "{{ 'systemd' in __quorate_found.stdout_lines }}"

# A second cluster with the same configuration would give each resource a second owner.
- name: Refuse to make a cluster beside one that may exist
  ansible.builtin.assert:
    that:
      - __quorate_hosts | rejectattr('is_arbiter') | list | length > 0
      - __quorate_desk.is_member or (not __quorate_members and ansible_limit is undefined)
    fail_msg: The play has no data node of the cluster. Include one; a new cluster is made only without --limit.
    quiet: true
