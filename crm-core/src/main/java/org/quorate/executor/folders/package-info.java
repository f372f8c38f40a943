/**
 * Where agents and the guardian keep their files, and the files that all of them share.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.executor.folders;

import org.jspecify.annotations.NullMarked;
