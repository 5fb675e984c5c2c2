package aeterna.chaos.audit.cause;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Explanation.Milestone;
import aeterna.chaos.model.PodState.PodStep;
import aeterna.chaos.model.Undo;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class StoryTest {
    private final Scene scene = new Scene();

    @Test
    void theOutageEndsWhenTheJudgeSaysSo() {
        scene.workload("web", 2).pod("web-1").killed();

        assertThat(scene.failing(0.1, 38, "timeout")
                        .outage(Spans.of(Scene.at(0), Scene.at(47)))
                        .events())
                .contains(new Milestone(ofSeconds(47), "requests succeeded again"));
    }

    @Test
    void aPodThatServesThroughItsGracePeriodHasOnlyBegunToStop() {
        scene.workload("web", 1).hits("web-1").pod("web-1").stops(0, 4, 0);

        assertThat(scene.failing(4, 20, Scene.REFUSED).outage().events())
                .anyMatch(event -> event.after().isZero() && event.text().contains("began to stop"))
                .noneMatch(event -> event.text().contains("stopped"));
    }

    @Test
    void anOutageThatBeginsLateInAFaultShowsItsStart() {
        scene.workload("web", 2).hits("web-1").heldUntil(50, new Undo.ThawPods(new TreeSet<>()));
        scene.pod("web-1").is(3, PodStep.UNREADY).restarts(6, 1, "Error").is(9, PodStep.READY);
        scene.successor("web", "a")
                .is(10, PodStep.UNSCHEDULABLE)
                .is(13, PodStep.INITIALIZING)
                .starts(16, 19);

        assertThat(scene.failing(20, 40, "timeout").outage().events())
                .contains(
                        new Milestone(ofSeconds(20), "requests began to fail"),
                        new Milestone(ofSeconds(40), "requests succeeded again"));
    }

    @Test
    void eachFaultOfASequenceHasItsOwnTime() {
        scene.workload("web", 3)
                .hitsNodes("node-2")
                .heldUntil(55, new Undo.PowerOn(new TreeSet<>()))
                .thenPowersOff(20, "node-2");
        scene.pod("web-1").ranOn("node-2").killed();

        assertThat(scene.failing(20, 40, "timeout").outage().events())
                .contains(new Milestone(ofSeconds(20), "1 of the 3 pods of web lost its node"))
                .anyMatch(
                        event -> event.after().toSeconds() == 0 && event.text().endsWith("stopped"));
    }

    @Test
    void aLaterFaultWithoutAVisibleEffectIsShownToo() {
        scene.workload("web", 2).thenPowersOff(20, "node-5").pod("web-1").killed();

        assertThat(scene.failing(0.1, 40, "timeout").outage().events())
                .contains(new Milestone(ofSeconds(20), "a further fault hit the node node-5"));
    }
}
