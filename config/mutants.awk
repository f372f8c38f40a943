# Counts PIT's mutants by package: awk -f mutants.awk mutants.txt mutations.csv...
# It fails if a method of a rule has other survivors than mutants.txt gives a reason for.
function matches(kind, class, i) {
    for (i = 1; i <= patterns[kind]; i++) {
        if (class ~ ("^" pattern[kind, i])) return 1
    }
    return 0
}

FNR == NR {
    if ($1 == "rules" || $1 == "except") {
        for (word = 2; word <= NF; word++) pattern[$1, ++patterns[$1]] = $word
    } else if (NF > 2 && $1 != "#") {
        excused[$1] = $2
        survivors[$1] = 0
    }
    next
}

{
    split($0, field, ",")
    class = substr(field[2], length("org.quorate.") + 1)
    package = class
    sub(/\..*/, "", package)
    is_killed = field[6] != "SURVIVED" && field[6] != "NO_COVERAGE"
    all[package]++
    killed[package] += is_killed
    if (matches("rules", class) && !matches("except", class)) {
        in_rules[package]++
        killed_in_rules[package] += is_killed
        method = field[1] field[4]
        sub(/\.java(lambda\$)?/, ".", method)
        sub(/\$[0-9]+$/, "", method)
        survivors[method] += !is_killed
    }
}

END {
    print "| package | mutants | killed | in rules | killed there |"
    print "|---|---|---|---|---|"
    split("state node pair membership.lease decision.fencing", names, " ")
    for (row = 1; row in names; row++) {
        package = names[row]
        sub(/\..*/, "", package)
        printf "| `%s` | %d | %d | %d | %d |\n", names[row], all[package], killed[package], in_rules[package],
            killed_in_rules[package]
    }
    for (method in survivors) {
        if (survivors[method] != excused[method] + 0) {
            printf "%s: %d mutants survive, and config/mutants.txt explains %d; add a test, or correct that file\n",
                method, survivors[method], excused[method]
            failed = 1
        }
    }
    exit failed
}
