/**
 * Replaces Maven for {@code ./verify --test} and {@code ./verify --quick}. It formats edited files, compiles
 * stale ones, and runs the requested tests.
 *
 * <p>Kind: edge.
 */
@NullMarked
package quorate.build;

import org.jspecify.annotations.NullMarked;
