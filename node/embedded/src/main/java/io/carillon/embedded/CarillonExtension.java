package io.carillon.embedded;

import java.util.Map;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * A JUnit extension that injects a running broker into parameters of type {@link Carillon}.
 *
 * <p>Each test gets a new broker, shared with its {@code @BeforeEach} and {@code @AfterEach}
 * methods. If a {@code @BeforeAll} method or the constructor declares the parameter, all tests of
 * the class share one broker.
 */
public final class CarillonExtension
        implements ParameterResolver, AfterEachCallback, AfterAllCallback {
    private final Map<String, String> settings;

    /** For {@code @ExtendWith}. */
    public CarillonExtension() {
        this(Map.of());
    }

    /**
     * For {@code @RegisterExtension}.
     *
     * @param settings as for {@link Carillon#start(Map)}
     */
    public CarillonExtension(Map<String, String> settings) {
        this.settings = Map.copyOf(settings);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Carillon.class;
    }

    /** Synchronized manually, because the store's atomic methods differ between JUnit 5 and 6. */
    @Override
    public synchronized Carillon resolveParameter(
            ParameterContext parameter, ExtensionContext context) {
        Carillon broker =
                store(context).get(Carillon.class, Carillon.class); // also finds the class's broker
        if (broker == null) {
            broker = Carillon.start(settings);
            store(context).put(Carillon.class, broker);
        }
        return broker;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        close(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        close(context);
    }

    /**
     * Closes the broker of exactly this context. The store does that itself only from JUnit 5.13
     * on.
     */
    private void close(ExtensionContext context) {
        Carillon broker = store(context).remove(Carillon.class, Carillon.class);
        if (broker != null) {
            broker.close();
        }
    }

    private ExtensionContext.Store store(ExtensionContext context) {
        return context.getStore(Namespace.create(this));
    }
}
