---
- name: Add the machine whose turn it is
  when: inventory_hostname == __quorate_turn
  block:
    - name: Make a token
      ansible.builtin.command: quorate cluster token 10min {{ '--arbiter' if quorate_arbiter | bool else '' }}
      delegate_to: "{{ __quorate_desk.name }}"
      register: __quorate_token
      changed_when: true
      no_log: true

    - name: Join
      ansible.builtin.command:
        argv: "{{ ['quorate', '-t', quorate_timeout, 'cluster', 'join', '-y'] + (__quorate_line or '').split() + __quorate_options }}"
        creates: /etc/quorate/quorated.conf
      vars:
        __quorate_line: "{{ __quorate_token.stdout | default('') | regex_search('\\S+ --token \\S+') }}"
      no_log: true
  rescue:
    - name: Say why, without the token
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.stderr | default(ansible_failed_result.msg) }}"
