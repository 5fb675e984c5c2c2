package aeterna.chaos.client;

import aeterna.chaos.model.Op;
import java.time.Duration;
import java.util.Map;

/** An {@link Entrance} that a program has written itself, for a harness that asks by the new names. */
@Deprecated
record ProgramsEntrance(Entrance entrance) implements Endpoint {
    @Override
    public ClientSession open(Op.Connection connection) throws Exception {
        var session = entrance.open(connection);
        return new ClientSession() {
            @Override
            public Reply write(String key, Duration within) {
                return session.write(key, within);
            }

            @Override
            public Reply read(Duration within) {
                return session.read(within);
            }

            @Override
            public void close() {
                session.close();
            }
        };
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix) throws Exception {
        return entrance.kept(prefix);
    }

    @Override
    public Reply ping() {
        return entrance.ask();
    }

    @Override
    public String toString() {
        return entrance.toString();
    }
}
