---
# The text may have passwords, so it goes through a file that only root can read.
- name: Load the configuration if it differs
  block:
    - name: Write the wanted configuration
      ansible.builtin.template:
        src: cluster.crm.j2
        dest: /run/quorate/ansible.crm
        mode: "0600"
      changed_when: false
      check_mode: false
      diff: false

    - name: Compare it with the cluster's
      ansible.builtin.command:
        cmd: quorate configure
        stdin: |
          load update /run/quorate/ansible.crm
          diff
          refresh
      register: __quorate_difference
      changed_when: ansible_check_mode and __quorate_difference.stdout is search('^[-+]', multiline=true)
      check_mode: false
      no_log: true

    - name: Commit it, and wait for the resources
      ansible.builtin.command: quorate -t {{ quorate_timeout }} -w configure load update /run/quorate/ansible.crm
      when: __quorate_difference.stdout is search('^[-+]', multiline=true)
      changed_when: true
  rescue:
    - name: Say why the configuration is refused
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.stderr | default(ansible_failed_result.msg) }}"
  always:
    - name: Remove the file
      ansible.builtin.file:
        path: /run/quorate/ansible.crm
        state: absent
      changed_when: false
      check_mode: false
