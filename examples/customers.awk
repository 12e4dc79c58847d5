# Writes a table of invented customers, the same for the same seed:
#   awk -v rows=200 -v seed=1 -f examples/customers.awk
function random() {
    state = state * 16807 % 2147483647
    return state / 2147483647
}

BEGIN {
    state = 7919 * seed + 104729
    print "age,months,spend,calls,churned"
    for (row = 0; row < rows; row++) {
        age = int(18 + 60 * random())
        months = int(1 + 48 * random())
        spend = int(10 + 90 * random())
        calls = int(6 * random())
        risk = (months % 12 < 3) + calls * spend / 250 + (age < 30) / 2 + random() / 2
        print age "," months "," spend "," calls "," (risk > 1.2 ? "yes" : "no")
    }
}
