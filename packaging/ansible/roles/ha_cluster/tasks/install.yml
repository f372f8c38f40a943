---
- name: Copy the package
  ansible.builtin.copy:
    src: "{{ quorate_package_file }}"
    dest: "{{ __quorate_copy }}"
    mode: "0644"
  register: __quorate_copied
  when: quorate_package_file is truthy

# The package restarts a running daemon, and only warns if it cannot.
- name: Install the package
  ansible.builtin.package:
    name: "{{ omit if quorate_package_file.endswith('.deb') else __quorate_copy if quorate_package_file else quorate_package }}"
    deb: "{{ __quorate_copy if quorate_package_file.endswith('.deb') else omit }}"
  register: __quorate_installed
  failed_when: __quorate_installed is failed or 'was not restarted' in __quorate_installed | string
  when: not (ansible_check_mode and __quorate_copied is changed)
