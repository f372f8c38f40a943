package org.quorate.compare;

import static org.quorate.compare.ComparedService.DATABASE;
import static org.quorate.compare.ComparedService.NGINX;
import static org.quorate.compare.ComparedService.NGINX_WITH_GRACE;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * All events, in rounds. The lanes of a round run side by side, each on both products. The finer a round's
 * figures are, the fewer lanes it has.
 */
final class EventRounds {

    private EventRounds() {}

    static List<List<EventLane>> all() {
        return List.of(List.of(new EventLane(NGINX, List.of(IdleCost.event()))), List.of(outagesOfNginx()),
                List.of(LinkEvents.lane()),
                List.of(gracesOfNginx()), List.of(gracesOfTheDatabase()), List.of(pair()),
                List.of(new EventLane(ComparedService.DATABASE_ON_A_VIRTUAL_PAIR,
                        List.of(OutageEvents.powerLossOfTheDatabase()))),
                List.of(hiccupsOfNginx(), hiccupsOfTheDatabase()), faultsOfNginx(), faultsOfTheDatabase());
    }

    /** Mending the other product's cluster takes the processors for longer than these outages last. */
    private static EventLane outagesOfNginx() {
        return new EventLane(NGINX, List.of(OutageEvents.powerLossOfNginx(), OutageEvents.serverKilled(3),
                OutageEvents.plannedMove(3), StartEvents.coldStart(), OutageEvents.powerLossOfTheDc(),
                StartEvents.manyResources()), true);
    }

    /** A node has 2 s of its grace left to come back in, so other lanes must not take its processors. */
    private static EventLane gracesOfNginx() {
        return lane(NGINX_WITH_GRACE, Stream.of(HiccupEvents.ofTheServingNode(NGINX_WITH_GRACE, 3000),
                HiccupEvents.blackouts(3000), HiccupEvents.pausesOfTheOthers(NGINX_WITH_GRACE, 3000),
                List.of(HiccupEvents.daemonKilled())));
    }

    private static EventLane gracesOfTheDatabase() {
        return lane(DATABASE,
                Stream.of(List.of(OutageEvents.powerLossOfTheDatabase(), HiccupEvents.daemonKilled()),
                        HiccupEvents.ofTheServingNode(DATABASE, 3000)));
    }

    private static EventLane pair() {
        return lane(ComparedService.DATABASE_ON_A_PAIR,
                Stream.of(HiccupEvents.blackouts(3000), List.of(OutageEvents.powerLossOfTheDatabase())));
    }

    private static EventLane hiccupsOfNginx() {
        return lane(NGINX, Stream.of(HiccupEvents.ofTheServingNode(NGINX, 400),
                HiccupEvents.ofTheServingNode(NGINX, 2000),
                HiccupEvents.blackouts(200, 500, 1000, 2000, 3000, 6000, 30_000),
                HiccupEvents.pausesOfTheOthers(NGINX, 200, 1000, 3000, 30_000)));
    }

    private static EventLane hiccupsOfTheDatabase() {
        return lane(DATABASE,
                Stream.of(HiccupEvents.blackouts(200, 3000, 6000, 30_000),
                        HiccupEvents.pausesOfTheOthers(DATABASE, 200, 3000, 30_000)));
    }

    private static List<EventLane> faultsOfNginx() {
        return List.of(
                lane(NGINX, Stream.of(OperatorEvents.inMaintenance(),
                        List.of(OperatorEvents.notInstalled(), OperatorEvents.addressAddedByHand(),
                                OperatorEvents.routeOnACutOffNode(), OperatorEvents.restartedByHand(),
                                OperatorEvents.allDaemonsKilled(),
                                OperatorEvents.allShutDown(Duration.ofSeconds(5))))),
                new EventLane(NGINX,
                        List.of(EquipmentEvents.ownDiskStalls(), EquipmentEvents.diskOfTheDcStalls(),
                                EquipmentEvents.dcAfterBlackout())));
    }

    private static List<EventLane> faultsOfTheDatabase() {
        return List.of(
                lane(DATABASE, Stream.of(OperatorEvents.inMaintenance(),
                        List.of(OperatorEvents.notInstalled(), OutageEvents.serverKilled(1),
                                OutageEvents.plannedMove(1), EquipmentEvents.deviceRefuses()))),
                new EventLane(DATABASE,
                        List.of(EquipmentEvents.ownDiskStalls(), EquipmentEvents.diskOfTheDcStalls(),
                                EquipmentEvents.switchReturns(), OperatorEvents.addressAddedByHand())),
                new EventLane(DATABASE,
                        List.of(OperatorEvents.slowShutdown(),
                                OperatorEvents.allShutDown(Duration.ofSeconds(15)))));
    }

    private static EventLane lane(ComparedService service, Stream<List<ComparedEvent>> events) {
        return new EventLane(service, events.flatMap(List::stream).toList());
    }
}
