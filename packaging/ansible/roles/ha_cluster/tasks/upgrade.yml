---
- name: Upgrade the member whose turn it is
  when: inventory_hostname == __quorate_turn
  block:
    - name: Install the package on a member
      ansible.builtin.import_tasks: install.yml

    - name: Wait until the cluster has settled  # noqa: no-handler
      ansible.builtin.command: quorate -t {{ quorate_timeout }} cluster wait
      when: __quorate_installed is changed
      changed_when: false
