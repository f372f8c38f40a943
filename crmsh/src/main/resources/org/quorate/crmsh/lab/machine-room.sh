# Prepares the lab's holder for virtual machines. $1 is their folder, which contains wide-registers.c. $2 is
# "wide" if the processor needs that library.
set -e
cd "$1"
# User Mode Linux keeps a machine's memory in a file, which must allow execution.
mkdir memory
mount -t tmpfs -o size=90%,mode=755 memory memory
if [ "$2" = wide ]; then
    gcc -O2 -fPIC -shared -o wide-registers.so wide-registers.c
fi
