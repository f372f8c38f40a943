# Converts a page of docs/man for man(1): awk -f man.awk PAGE.md >PAGE.SECTION
# It supports the Markdown that the pages use: headings, verbatim lines, lists, tables, `code` and **bold**.

function inline(text,    out, at, code) {
    gsub(/\\/, "\\e", text)
    gsub(/\*\*/, "`", text)
    while ((at = index(text, "`")) > 0) {
        out = out substr(text, 1, at - 1) (code ? "\\fR" : "\\fB")
        text = substr(text, at + 1)
        code = !code
    }
    text = out text (code ? "\\fR" : "")
    while (match(text, /\[[^]]*\]\([^)]*\)/)) { # keep only a link's text
        at = index(substr(text, RSTART), "](")
        text = substr(text, 1, RSTART - 1) substr(text, RSTART + 1, at - 2) substr(text, RSTART + RLENGTH)
    }
    gsub(/-/, "\\-", text)
    return text
}

function say(text) { print (text ~ /^[.']/ ? "\\&" : "") text }

function verbatim(wanted) {
    if (wanted != isVerbatim) print wanted ? ".PP\n.RS 4\n.nf" : ".fi\n.RE"
    isVerbatim = wanted
}

function row(line,    cells, count, i, text) {
    count = split(line, cells, /[[:space:]]*\|[[:space:]]*/)
    if (count < 4) return
    # A row becomes a paragraph. Where it has several cells, each needs the name of its column.
    for (i = 3; i < count; i++) {
        if (cells[i] != "") text = text (text == "" ? "" : "; ") (count > 4 && header[i] != "" ? header[i] ": " : "") cells[i]
    }
    if (cells[2] == "" && text == "") return
    print ".TP"
    say(inline(cells[2]))
    say(text == "" ? "\\&" : inline(text))
}

NR == 1 {
    page = $2
    sub(/:$/, "", page)
    name = page
    sub(/\(.*/, "", name)
    section = page
    gsub(/.*\(|\).*/, "", section)
    print ".TH \"" toupper(name) "\" \"" section "\" \"\" \"Quorate\""
    if ((at = index($0, ": ")) > 0) {
        print ".SH NAME"
        say(name " \\- " inline(substr($0, at + 2)))
    }
    next
}
/^    / {
    verbatim(1)
    if (blank) print ""
    blank = 0
    text = substr($0, 5)
    gsub(/\\/, "\\e", text)
    gsub(/-/, "\\-", text)
    say(text)
    next
}
/^$/ && isVerbatim { blank = 1; next }
{
    if (isVerbatim) verbatim(0)
    blank = 0
    if (held != "" && $0 !~ /^\|/) { row(held); held = "" }
}
/^### / { print ".SS \"" inline(substr($0, 5)) "\""; next }
/^## / { print ".SH \"" toupper(substr($0, 4)) "\""; next }
/^\|[-|: ]*-[-|: ]*$/ { # the previous line was a table's header
    split(held, header, /[[:space:]]*\|[[:space:]]*/)
    held = ""
    next
}
/^\|/ { row(held); held = $0; next }
/^[*-] / { print ".IP \\(bu 2"; say(inline(substr($0, 3))); next }
/^: / { say(inline(substr($0, 3))); next }
/^$/ { print ".PP"; next }
{ sub(/^ +/, ""); say(inline($0)) }
END { row(held); verbatim(0) }
