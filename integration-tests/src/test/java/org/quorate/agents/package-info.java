/** Tests the agents from Debian's packages on a node of a real cluster. */
@org.jspecify.annotations.NullMarked
package org.quorate.agents;
