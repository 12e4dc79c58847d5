package computer.autonet.ml.model.trees;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Columns with so few bins that one byte numbers all their combinations. One addition then sums a row for all of them. */
final class ColumnBundle {
    /** @param bins those that occur; a row's digit is its bin's position among them */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Member(int column, byte[] rows, int[] bins) {
        static Member of(int column, byte[] rows) {
            boolean[] used = new boolean[BinnedColumn.MAX_BINS];
            for (byte bin : rows) {
                used[bin & 0xff] = true;
            }
            return new Member(
                    column,
                    rows,
                    IntStream.range(0, used.length).filter(bin -> used[bin]).toArray());
        }
    }

    private final List<Member> members = new ArrayList<>();

    /** For each member, what each bin adds to a row's code. */
    private final List<long[]> codes = new ArrayList<>();

    /** For each member, its bin in each code. */
    private final List<int[]> binsByCode = new ArrayList<>();

    private int combinations = 1;

    private ColumnBundle() {}

    /** Puts each column, from the one with the most bins down, into the first bundle with room for it. */
    static List<ColumnBundle> of(List<BinnedColumn> columns) {
        List<ColumnBundle> bundles = new ArrayList<>();
        List<Member> members = IntStream.range(0, columns.size())
                .mapToObj(i -> Member.of(i, columns.get(i).bins()))
                .sorted(Comparator.comparingInt(member -> -member.bins().length))
                .toList();
        for (Member member : members) {
            ColumnBundle bundle = bundles.stream()
                    .filter(each -> each.combinations * member.bins().length <= BinnedColumn.MAX_BINS)
                    .findFirst()
                    .orElseGet(ColumnBundle::new);
            if (bundle.members.isEmpty()) {
                bundles.add(bundle);
            }
            bundle.add(member);
        }
        return bundles;
    }

    private void add(Member member) {
        int[] bins = member.bins();
        long[] byBin = new long[BinnedColumn.MAX_BINS];
        for (int digit = 0; digit < bins.length; digit++) {
            byBin[bins[digit]] = (long) digit * combinations;
        }
        members.add(member);
        codes.add(byBin);
        binsByCode.add(IntStream.range(0, BinnedColumn.MAX_BINS)
                .map(code -> bins[code / combinations % bins.length])
                .toArray());
        combinations *= bins.length;
    }

    /** Adds the codes of {@code count} rows, shifted left, to {@code words}. */
    void encode(int firstRow, int count, int shift, long[] words) {
        for (int member = 0; member < members.size(); member++) {
            byte[] rows = members.get(member).rows();
            long[] byBin = codes.get(member);
            for (int i = 0; i < count; i++) {
                words[i] += byBin[rows[firstRow + i] & 0xff] << shift;
            }
        }
    }

    /** Adds the sums by code, which start at {@code from}, to each column's bins, which must be zero. */
    void distribute(long[] sums, int from, Histograms layout, long[] histogram) {
        int[] first = members.get(0).bins();
        if (members.size() == 1 && first[combinations - 1] - first[0] == combinations - 1) {
            System.arraycopy(sums, from, histogram, layout.offset(members.get(0).column()) + first[0], combinations);
            return;
        }
        for (int member = 0; member < members.size(); member++) {
            int offset = layout.offset(members.get(member).column());
            int[] bins = binsByCode.get(member);
            for (int code = 0; code < combinations; code++) {
                histogram[offset + bins[code]] += sums[from + code];
            }
        }
    }
}
