package org.quorate.membership.ratis;

import java.lang.reflect.Proxy;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.InvocationHandler;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.AwaitForSignal;
import org.jspecify.annotations.Nullable;

/**
 * Ratis' gRPC transport with four faults of its log appender mended. The protocol is unchanged. Ratis
 * creates this class by its name.
 */
public final class MendedGrpc implements RpcType {

    @Override
    public String name() {
        return MendedGrpc.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new GrpcFactory(parameters) {

            @Override
            public LogAppender newLogAppender(RaftServer.Division server, LeaderState state,
                    FollowerInfo follower) {
                return new MendedAppender(server, heedingEveryTerm(server, state), follower);
            }
        };
    }

    /**
     * Ratis ignores the higher term of a replica that is being added, and that replica refuses the leader for
     * ever. One that returns to a pair can have stood for election. Stepping down takes over its term.
     */
    private static LeaderState heedingEveryTerm(RaftServer.Division server, LeaderState state) {
        InvocationHandler handler = (_, method, arguments) -> {
            try {
                if (method.getName().equals("onFollowerTerm") && arguments[1] instanceof Long term
                        && term > server.getInfo().getCurrentTerm()) {
                    var stepDown = state.getClass().getDeclaredMethod("submitStepDownEvent", long.class,
                            LeaderState.StepDownReason.class);
                    stepDown.setAccessible(true);
                    stepDown.invoke(state, term, LeaderState.StepDownReason.HIGHER_TERM);
                    return true;
                }
                return method.invoke(state, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return (LeaderState) Proxy.newProxyInstance(LeaderState.class.getClassLoader(),
                new Class<?>[]{LeaderState.class}, handler);
    }

    private static final class MendedAppender extends GrpcLogAppender {

        private final AwaitForSignal signal = new KeptSignal("appender");

        MendedAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
            super(server, state, follower);
        }

        /** After a lost signal, an entry would wait for the next heartbeat. */
        @Override
        public AwaitForSignal getEventAwaitForSignal() {
            return signal;
        }

        /** Ratis also says yes while it has no connection, finds nothing to send, and so never waits. */
        @Override
        public boolean shouldSendAppendEntries() {
            return hasAppendEntries() || getHeartbeatWaitTimeMs() <= 0;
        }

        /**
         * Sends the last entry again after a heartbeat, if it is uncommitted and its reply was lost. Only a
         * reply to an entry counts toward a commit, and a new leader accepts no entry before its first one is
         * committed. So Ratis would wait for ever.
         */
        @Override
        public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
                throws RaftLogIOException {
            var request = super.newAppendEntriesRequest(callId, heartbeat);
            long last = getRaftLog().getNextIndex() - 1;
            var follower = getFollower();
            if (request != null && request.getEntriesCount() == 0 && !hasPendingDataRequests()
                    && follower.getNextIndex() > last && follower.getMatchIndex() < last
                    && getRaftLog().getLastCommittedIndex() < last) {
                follower.setNextIndex(last);
            }
            return request;
        }
    }
}
