# The disk under the files, the same on both machines: /etc/drbd.d/nfs.res
resource nfs {
    device /dev/drbd0;
    disk /dev/vg0/nfs;
    meta-disk internal;

    net {
        protocol C;      # a write is on both disks before it is acknowledged
        ping-int 2;      # a dead peer is detected after 4 s, before the cluster promotes this node
        ping-timeout 20; # a peer may take 2 s to answer
        connect-int 3;
    }
    disk {
        # When the peer is lost, writes wait until the cluster has banned the peer's promotion.
        fencing resource-and-stonith;
        # Resynchronize a returning machine quickly. With the defaults, concurrent writes delay that for minutes.
        c-plan-ahead 0;
        resync-rate 100M;
        c-min-rate 50M;
    }
    handlers {
        # The handlers call the commands in the distribution's lib/helpers. These are for DRBD 8.4; for
        # DRBD 9 use crm-fence-peer.9.sh and crm-unfence-peer.9.sh.
        fence-peer "PATH=/opt/quorate/lib/helpers:$PATH /usr/lib/drbd/crm-fence-peer.sh";
        unfence-peer "PATH=/opt/quorate/lib/helpers:$PATH /usr/lib/drbd/crm-unfence-peer.sh";
    }

    on n1 { address 10.77.0.1:7789; }
    on n2 { address 10.77.0.2:7789; }
}
