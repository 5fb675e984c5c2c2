package aeterna.chaos.cluster.existing;

import aeterna.chaos.model.Problem;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.Semaphore;

/** Limits concurrent calls to an API server. Each call sends its requests sequentially. Open watches do not count. */
record RequestLimiter(Object port, Semaphore turns) implements InvocationHandler {
    /** @param turns shared by all clients of the same API server */
    static <T> T of(Class<T> type, T port, Semaphore turns) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, new RequestLimiter(port, turns)));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        // Closing must not wait behind blocked calls.
        var waits = !method.getName().equals("close");
        if (waits) {
            take();
        }
        try {
            return method.invoke(port, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        } finally {
            if (waits) {
                turns.release();
            }
        }
    }

    private void take() {
        try {
            turns.acquire();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Problem("interrupted before the API request was sent", "Run the command again.", stopped);
        }
    }
}
