package quorate.build;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/** The answers of lambdas with each kind of target, capture and conversion. */
@SuppressWarnings("UnnecessaryLambda")
public final class LambdaSamples implements Supplier<List<Object>> {

    private long total;

    interface Doubler {

        private int twice(int number) {
            return 2 * number;
        }

        default IntFunction<Object> doubling() {
            return this::twice;
        }

        static Supplier<Object> named(String name) {
            return () -> name + "!";
        }
    }

    private static final class Hidden implements Doubler {

        private Hidden() {}

        static Supplier<Hidden> maker() {
            return Hidden::new;
        }
    }

    interface Stored {

        static Supplier<Object> serializable() {
            return (Supplier<Object> & Serializable) () -> "stored";
        }
    }

    private long add(long more) {
        total += more;
        return total;
    }

    private static <T> T same(T value) {
        return value;
    }

    @Override
    public List<Object> get() {
        var answers = new ArrayList<>(conversions());
        long wide = total + (1L << 40);
        double half = wide / 2.0;
        var name = "name" + total;
        LongConsumer discarding = this::add;
        discarding.accept(5);
        BiFunction<Character, Long, Object> capturing = (letter, more) -> name + half + wide + letter
                + add(more);
        IntFunction<int[]> array = int[]::new;
        Function<String, Object> constructor = StringBuilder::new;
        answers.addAll(List.of(capturing.apply('x', 2L), array.apply(3).length,
                constructor.apply("built").toString(), Hidden.maker().get().doubling().apply(4),
                Doubler.named(name).get(), Stored.serializable().get(), refusal()));
        return answers;
    }

    private List<Object> conversions() {
        IntToLongFunction widened = this::add;
        ToLongFunction<String> widenedResult = String::length;
        ToLongFunction<Integer> unboxed = this::add;
        ToIntFunction<Character> letter = Integer::signum;
        ToDoubleFunction<Integer> generic = LambdaSamples::same;
        Predicate<Boolean> flag = LambdaSamples::same;
        Predicate<List<String>> ofInterface = List::isEmpty;
        LongFunction<Object> boxed = LambdaSamples::same;
        Function<Object[], Object> variadic = Arrays::asList;
        return List.of(widened.applyAsLong(-1), widenedResult.applyAsLong("four"), unboxed.applyAsLong(7),
                letter.applyAsInt('a'), generic.applyAsDouble(3), flag.test(true),
                ofInterface.test(List.of()),
                boxed.apply(Long.MIN_VALUE), variadic.apply(new Object[]{1, "two"}));
    }

    @SuppressWarnings("unchecked")
    private static String refusal() {
        Function<String, Object> ofText = LambdaSamples::same;
        try {
            return "took " + ((Function<Object, Object>) (Function<?, ?>) ofText).apply(1);
        } catch (ClassCastException _) {
            return "refused";
        }
    }
}
