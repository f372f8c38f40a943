# Prints the ten slowest tests from the XML reports of Surefire and Failsafe. A parameterized test counts as
# one.
function attribute(name,    from) {
    from = index($0, " " name "=\"")
    if (!from) return ""
    from += length(name) + 3
    return substr($0, from, index(substr($0, from), "\"") - 1)
}

/<testcase / {
    test = attribute("classname")
    sub(/.*\./, "", test)
    method = attribute("name")
    if (match(method, /^[A-Za-z_][A-Za-z_0-9]*/)) test = test "#" substr(method, 1, RLENGTH)
    time = attribute("time")
    gsub(/,/, "", time)
    seconds[test] += time
}

END {
    for (place = 1; place <= 10; place++) {
        slowest = ""
        for (test in seconds) if (slowest == "" || seconds[test] > seconds[slowest]) slowest = test
        if (slowest == "") break
        if (place == 1) print "The slowest tests:"
        printf "%8.1f s  %s\n", seconds[slowest], slowest
        delete seconds[slowest]
    }
}
