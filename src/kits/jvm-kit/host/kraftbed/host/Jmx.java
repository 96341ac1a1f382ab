package kraftbed.host;

import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.management.InstanceAlreadyExistsException;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanRegistration;
import javax.management.MBeanServer;
import javax.management.ObjectInstance;
import javax.management.ObjectName;
import kraftbed.jvm.descriptors.StandardStreams;
import kraftbed.jvm.threads.Monitors;
import kraftbed.jvm.threads.Sim;

/**
 * The platform's MBean server of one process, to which the build leads the program's calls.
 *
 * <p>A server registers thousands of metrics at each start, and rarely reads one. So the JDK's MBean server gets the
 * registrations only at the first other call.
 */
public final class Jmx implements InvocationHandler {
    private final Map<ObjectName, Object> waiting = new LinkedHashMap<>();
    private MBeanServer real;

    private Jmx() { }

    public static MBeanServer getPlatformMBeanServer() {
        if (!Sim.isOn() || Sim.process().owner() == null) {
            return ManagementFactory.getPlatformMBeanServer();
        }
        return Sim.process().attachment(MBeanServer.class, () -> (MBeanServer) Proxy.newProxyInstance(
            Jmx.class.getClassLoader(), new Class<?>[] {MBeanServer.class}, new Jmx()));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getDeclaringClass() == Object.class) {
            return method.getName().equals("equals") ? proxy == arguments[0] : method.invoke(this);
        }
        ObjectName name = real == null && arguments != null && arguments[arguments.length - 1] instanceof ObjectName it
            && !it.getDomain().startsWith("java.") && !it.getDomain().startsWith("com.sun.") ? it : null;
        return switch (name == null || needsRealServer(arguments[0]) ? "" : method.getName()) {
            case "isRegistered" -> waiting.containsKey(name);
            case "registerMBean" -> {
                if (waiting.putIfAbsent(name, arguments[0]) != null) {
                    throw new InstanceAlreadyExistsException(name.toString());
                }
                yield new ObjectInstance(name, arguments[0].getClass().getName());
            }
            case "unregisterMBean" -> {
                if (waiting.remove(name) == null) {
                    throw new InstanceNotFoundException(name.toString());
                }
                yield null;
            }
            default -> {
                registerWaiting();
                try {
                    yield method.invoke(real, arguments);
                } catch (InvocationTargetException e) {
                    throw e.getCause();
                }
            }
        };
    }

    /** A test may expect the refusal of an object that is no bean. */
    private static boolean needsRealServer(Object bean) {
        return bean instanceof MBeanRegistration || Sim.process().lone() != null && !(bean instanceof ObjectName)
            && (bean == null || Stream.of(bean.getClass().getInterfaces()).noneMatch(Jmx::isOfBean));
    }

    private static boolean isOfBean(Class<?> type) {
        return type.getName().endsWith("MBean") || type.getName().endsWith("MXBean");
    }

    /** A registration calls the program's bean, so threads can switch here. */
    private void registerWaiting() {
        Monitors.enter(this);
        try {
            real = ManagementFactory.getPlatformMBeanServer();
            for (ObjectName name : List.copyOf(waiting.keySet())) {
                try {
                    real.registerMBean(waiting.remove(name), name);
                } catch (JMException e) {
                    StandardStreams.err(System.err).println("the MBean " + name + " cannot be registered: " + e);
                }
            }
        } finally {
            Monitors.exit(this);
        }
    }
}
