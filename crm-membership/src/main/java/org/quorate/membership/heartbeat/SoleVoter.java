package org.quorate.membership.heartbeat;

/**
 * A voter that has gone on alone, and has added no replica since. It has every committed entry. So a node
 * that is ahead of it proves that its folder is an old copy (docs/design/pair.md).
 *
 * @param epochBegunBy its epoch has begun at this index or before
 * @param votersVersion the version of its voter list
 */
public record SoleVoter(long epochBegunBy, long votersVersion) {

    /** One that has not applied its going alone yet. Only a later epoch is ahead of it for certain. */
    public static final SoleVoter STARTING = new SoleVoter(Long.MAX_VALUE, Long.MAX_VALUE);
}
