# Prints the pids of the cluster software on this lab node, without agents and services.
for process in /proc/[0-9]*; do
    case $(tr '\0' ' ' <"$process/cmdline" 2>/dev/null) in
    sh\ *) ;;
    corosync\ * | pacemakerd* | /usr/lib/pacemaker/* | */bin/java\ *quorated* | perl\ */quorate-guardian\ * | quorate-group-writer*)
        echo "${process#/proc/}"
        ;;
    esac
done 2>/dev/null
