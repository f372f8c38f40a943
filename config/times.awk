# Reads the XML reports of Surefire and Failsafe. It prints the seconds of each class and of each test, in which
# the cases of a parameterized test count as one, and a line for each test that was skipped.
function attribute(name,    from) {
    from = index($0, " " name "=\"")
    if (!from) return ""
    from += length(name) + 3
    return substr($0, from, index(substr($0, from), "\"") - 1)
}

function simple(name) {
    sub(/.*\./, "", name)
    return name
}

function add(name,    time) {
    time = attribute("time")
    gsub(/,/, "", time)
    seconds[name] += time
}

/^<testsuite / { add(simple(attribute("name"))) }

/^ *<testcase / {
    method = attribute("name")
    sub(/[^A-Za-z_0-9].*/, "", method)
    test = simple(attribute("classname")) "#" method
    add(test)
}

/^ *<skipped/ {
    reason = attribute("message")
    if (reason == "") reason = $0
    sub(/.*Assumption failed: /, "", reason)
    print "skipped: " test ": " reason
}

END {
    for (test in seconds) printf "%8.1f s  %s\n", seconds[test], test
}
