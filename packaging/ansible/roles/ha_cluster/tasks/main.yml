---
- name: Stop on all machines at the first error on one
  any_errors_fatal: true
  block:
    - name: Look at the machines and the variables
      ansible.builtin.import_tasks: inspect.yml

    - name: Install the packages of the agents
      ansible.builtin.package:
        name: "{{ ha_cluster_extra_packages + ha_cluster_fence_agent_packages }}"
      when: not quorate_arbiter | bool and (ha_cluster_extra_packages + ha_cluster_fence_agent_packages) | length > 0

    - name: Start the daemons that are stopped
      ansible.builtin.command: quorate -t {{ quorate_timeout }} cluster start
      when: __quorate_host.is_member and not __quorate_host.is_running
      changed_when: true

    - name: Upgrade one member after the other
      ansible.builtin.include_tasks: upgrade.yml
      loop: "{{ __quorate_members }}"
      loop_control:
        loop_var: __quorate_turn

    - name: Install Quorate on the new machines
      ansible.builtin.include_tasks: install.yml
      when: not __quorate_host.is_member

    - name: Make the cluster
      ansible.builtin.include_tasks: init.yml
      when: not __quorate_members and inventory_hostname == __quorate_desk.name

    - name: Let one new machine after the other join
      ansible.builtin.include_tasks: join.yml
      loop: "{{ __quorate_newcomers | reject('eq', __quorate_desk.name) | list }}"
      loop_control:
        loop_var: __quorate_turn

    - name: Choose whether the daemon starts at boot
      ansible.builtin.systemd:
        name: quorated
        enabled: "{{ ha_cluster_start_on_boot }}"
      when: __quorate_host.has_systemd and (__quorate_host.is_member or not ansible_check_mode)

    - name: Configure the cluster
      ansible.builtin.include_tasks: configure.yml
      when: inventory_hostname == __quorate_desk.name and (__quorate_host.is_running or not ansible_check_mode)
