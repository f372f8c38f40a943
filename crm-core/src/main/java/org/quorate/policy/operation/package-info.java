/**
 * The settings and parameters of operations, and whether they have changed since an operation was recorded.
 *
 * <p>Kind: pure.
 */
@NullMarked
package org.quorate.policy.operation;

import org.jspecify.annotations.NullMarked;
