package bench.node.threads.substitute;

import module java.base;
import bench.node.threads.RedirectTable;
import bench.node.threads.ThreadObserver;
import bench.node.threads.ThreadedNode;
import bench.node.threads.rewrite.SharedLibraries;

/**
 * What {@code HookInserter} makes rewritten code call. Most of these do nothing outside the simulation, as while the
 * bench reads a node's collections, or a class that all nodes share is initialized.
 */
public final class Hooks {

    private Hooks() {}

    public static void enter(Object monitor) {
        if (ThreadedNode.active() instanceof ThreadedNode node) {
            node.monitors.enter(Objects.requireNonNull(monitor));
        }
    }

    public static void leave(Object monitor) {
        if (ThreadedNode.active() instanceof ThreadedNode node) {
            node.monitors.leave(monitor);
        }
    }

    public static void mayStall(int site) {
        if (ThreadedNode.active() instanceof ThreadedNode node) {
            node.machine.mayStall(site);
        }
    }

    /** Which node initializes a shared class depends on earlier runs, so that must have no effect on it. */
    public static void beginInitializer(boolean isShared) {
        countInitializer(1, isShared);
    }

    public static void endInitializer(boolean isShared) {
        countInitializer(-1, isShared);
    }

    private static void countInitializer(int step, boolean isShared) {
        if (ThreadedNode.current() instanceof ThreadedNode node) {
            node.scheduler.running().initializers += step;
            node.suspensions += isShared ? step : 0;
        }
    }

    public static void unsupported(String call) {
        if (ThreadedNode.current() instanceof ThreadedNode node) {
            throw node.scheduler.refuse("uses " + call);
        }
    }

    /** Reflection reaches the JDK's own method, and not its substitute or its copy. */
    public static void reflects(Executable target) {
        reflects(
                target.getDeclaringClass().getName(),
                target instanceof Method ? target.getName() : ConstantDescs.INIT_NAME);
    }

    public static void reflects(Method target, Object receiver) {
        reflects(InheritedMethods.reachedBy(target, receiver));
    }

    /** The call of a handle does not show its target, so it counts when it is looked up. */
    public static void reflects(MethodHandle handle) {
        if (handle.describeConstable().orElse(null) instanceof DirectMethodHandleDesc target) {
            reflects(target.owner().packageName() + "." + target.owner().displayName(), target.methodName());
        }
    }

    private static void reflects(String owner, String method) {
        String call = owner + "#" + method;
        if (RedirectTable.UNSUPPORTED.has(call) || RedirectTable.UNSUPPORTED_BY_REFLECTION.has(call)) {
            unsupported(owner.substring(owner.lastIndexOf('.') + 1) + " by reflection");
        }
    }

    public static void polled(int result) {
        if (result == 0) {
            ThreadSubstitutes.onSpinWait();
        }
    }

    public static void polled(Object result) {
        if (result == null) {
            ThreadSubstitutes.onSpinWait();
        }
    }

    public static void createdCache(Object cache) {
        if (cache.getClass().getClassLoader() instanceof SharedLibraries libraries) {
            libraries.registerIfStatic(cache);
        }
    }

    public static Object perNode(Object shared) {
        return ThreadedNode.active() instanceof ThreadedNode node ? node.process.ownCopyOf(shared) : shared;
    }

    public static void handOver(Object work) {
        observe(observer -> observer.handOver(work, false));
    }

    public static void schedule(Object work) {
        observe(observer -> observer.handOver(work, true));
    }

    public static void takeOver(Object work) {
        observe(observer -> observer.takeOver(work));
    }

    public static void setOwner(Object lock, Thread owner) {
        observe(observer -> observer.setHeld(lock, owner != null));
    }

    public static void constructed(Object object) {
        observe(observer -> observer.constructed(object));
    }

    public static void keep(Throwable exception) {
        if (ThreadedNode.active() instanceof ThreadedNode node) {
            node.exceptions.keptInFuture(exception);
        }
    }

    public static void caught(Throwable exception) {
        if (ThreadedNode.active() instanceof ThreadedNode node) {
            node.exceptions.caught(exception);
            node.machine.retry();
        }
    }

    private static void observe(Consumer<ThreadObserver> report) {
        if (ThreadedNode.active() instanceof ThreadedNode node) {
            report.accept(node.observer);
        }
    }
}
