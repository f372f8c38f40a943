/**
 * The routes of the API, and the code that answers each.
 *
 * <p>Kind: edge.
 */
@NullMarked
package org.quorate.api.routes;

import org.jspecify.annotations.NullMarked;
