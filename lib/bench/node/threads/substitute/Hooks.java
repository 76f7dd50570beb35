package bench.node.threads.substitute;

import module java.base;
import bench.node.threads.StaticInitializers;
import bench.node.threads.ThreadedNode;
import bench.node.threads.classpath.RedirectTable;
import bench.node.threads.rewrite.SharedLibraries;

/**
 * The calls that rewriting inserts into a program, and into the copy of the JDK, to tell the simulator what the code is
 * doing. Each hook passes the event on to the node of the calling thread.
 *
 * <p>Rewritten code also runs outside the simulation: when the bench reads a node's collections, and when a class that
 * all nodes share is initialized. {@link ThreadedNode#currentIfSimulating} then returns null, and most hooks do
 * nothing. That is all that the {@code instanceof ThreadedNode} in their conditions checks.
 */
public final class Hooks {

    private Hooks() {}

    // ---- Monitors and stalls ----

    /** Replaces the instruction {@code monitorenter}, and the start of a synchronized method. */
    public static void enter(Object monitor) {
        if (ThreadedNode.currentIfSimulating() instanceof ThreadedNode node) {
            node.monitors.enter(Objects.requireNonNull(monitor));
        }
    }

    /** Replaces the instruction {@code monitorexit}, and the end of a synchronized method. */
    public static void leave(Object monitor) {
        if (ThreadedNode.currentIfSimulating() instanceof ThreadedNode node) {
            node.monitors.leave(monitor);
        }
    }

    /** Called at each place where the simulator may hold the thread up. The number identifies the place. */
    public static void mayStall(int site) {
        if (ThreadedNode.currentIfSimulating() instanceof ThreadedNode node) {
            node.preemptor.passStallSite(site);
        }
    }

    /** Called with the result of a method such as {@code tryLock}. After false or 0, the thread may be busy-waiting. */
    public static void polled(int result) {
        if (result == 0) {
            ThreadSubstitutes.onSpinWait();
        }
    }

    /** Called with the result of a method such as {@code Queue.poll}. After null, the thread may be busy-waiting. */
    public static void polled(Object result) {
        if (result == null) {
            ThreadSubstitutes.onSpinWait();
        }
    }

    // ---- Static state ----

    /** Called when a static initializer begins. The argument says whether all nodes share its class. */
    public static void beginInitializer(boolean isShared) {
        if (ThreadedNode.current() instanceof ThreadedNode node) {
            node.beginInitializer(isShared);
        }
    }

    /** Called when a static initializer returns or throws. */
    public static void endInitializer(boolean isShared) {
        if (ThreadedNode.current() instanceof ThreadedNode node) {
            node.endInitializer(isShared);
        }
    }

    /** Called wherever the JVM would initialize a resettable class, unless that has been done. */
    public static void requireInitialized(boolean isInitialized, Class<?> type) {
        if (!isInitialized) {
            ((StaticInitializers.Owner) type.getClassLoader()).initializers().initialize(type);
        }
    }

    /** Called by a program with resettable classes when {@code Class.forName} has found a class. */
    public static void requireIf(boolean initializes, Class<?> type) {
        if (initializes && type.getClassLoader() instanceof StaticInitializers.Owner owner) {
            owner.initializers().require(type);
        }
    }

    /** Called by a program with resettable classes before it reads a field by reflection. */
    public static void requireDeclarer(Field field) {
        requireIf(Modifier.isStatic(field.getModifiers()), field.getDeclaringClass());
    }

    /** Called when the constructor of a cache in a shared JSON library ends. */
    public static void createdCache(Object cache) {
        if (cache.getClass().getClassLoader() instanceof SharedLibraries libraries) {
            libraries.registerCacheIfStatic(cache);
        }
    }

    /** Returns the node's own instance in place of a singleton that all nodes would share, such as the common pool. */
    public static Object perNode(Object shared) {
        return ThreadedNode.currentIfSimulating() instanceof ThreadedNode node
                ? node.process.ownInstanceOf(shared)
                : shared;
    }

    // ---- What needs a real process ----

    /**
     * Aborts the simulation, because the program uses something that cannot be simulated in-process.
     *
     * @param feature what the program uses, such as {@code System.loadLibrary}
     */
    public static void unsupported(String feature) {
        if (ThreadedNode.current() instanceof ThreadedNode node) {
            throw node.scheduler.abortAsUnsupported("uses " + feature);
        }
    }

    /** Aborts the simulation if this member cannot be simulated. Called before {@code Constructor.newInstance}. */
    public static void checkReflectiveTarget(Executable target) {
        String name = target instanceof Method ? target.getName() : ConstantDescs.INIT_NAME;
        refuseIfNeedsRewriting(target.getDeclaringClass().getName(), name);
    }

    /** Called before {@code Method.invoke}. */
    public static void checkMethodInvoke(Method target, Object receiver) {
        checkReflectiveTarget(InheritedMethods.reachedBy(target, receiver));
    }

    /** Called when a method handle has been looked up. A later call of the handle would not show its target. */
    public static void checkMethodHandle(MethodHandle handle) {
        Optional<MethodHandleDesc> description = handle.describeConstable();
        if (description.isPresent() && description.get() instanceof DirectMethodHandleDesc target) {
            String className = target.owner().packageName() + "." + target.owner().displayName();
            refuseIfNeedsRewriting(className, target.methodName());
        }
    }

    /**
     * Aborts the simulation if a member is unsupported, or works only when rewriting can redirect its call. Reflection
     * reaches the JDK's own member, and not its substitute or its copy.
     */
    private static void refuseIfNeedsRewriting(String className, String memberName) {
        String member = className + "#" + memberName;
        if (RedirectTable.UNSUPPORTED.includes(member) || RedirectTable.UNSUPPORTED_BY_REFLECTION.includes(member)) {
            String simpleName = className.substring(className.lastIndexOf('.') + 1);
            unsupported(simpleName + " by reflection");
        }
    }

    // ---- What the explanation of a failure needs to know ----

    /** Called when work is put into a queue, such as that of an executor. */
    public static void handOver(Object work) {
        if (ThreadedNode.currentIfSimulating() instanceof ThreadedNode node) {
            node.tasks.noteEnqueued(work);
        }
    }

    /** Called when work is put into the queue of a timer or a scheduled executor. */
    public static void schedule(Object work) {
        if (ThreadedNode.currentIfSimulating() instanceof ThreadedNode node) {
            node.tasks.noteScheduled(work);
        }
    }

    /** Called with the result of a call such as {@code readLine}, which may be a message from stdin. */
    public static void inputReturned(Object input) {
        if (ThreadedNode.currentIfSimulating() instanceof ThreadedNode node) {
            node.streams.stdin.noteInputReturned(input);
        }
    }

    /** Called when a thread has taken work from a queue. */
    public static void takeOver(Object work) {
        if (ThreadedNode.currentIfSimulating() instanceof ThreadedNode node) {
            node.tasks.noteDequeued(work);
        }
    }

    /** Called when an element is sent to one of Kotlin's channels. */
    public static void sendToChannel(Object element) {
        if (ThreadedNode.currentIfSimulating() instanceof ThreadedNode node) {
            node.observer.noteSentToChannel(element);
        }
    }

    /** Called with what a coroutine of Kotlin has received from a channel, or is resumed with. */
    public static void continueCoroutine(Object value) {
        if (ThreadedNode.currentIfSimulating() instanceof ThreadedNode node) {
            node.observer.noteCoroutineContinues(value);
        }
    }

    /** Called when a lock such as ReentrantLock is taken, and, with null as the owner, when it is released. */
    public static void setOwner(Object lock, Thread owner) {
        if (ThreadedNode.currentIfSimulating() instanceof ThreadedNode node) {
            if (owner != null) {
                node.observer.noteLocked(lock);
            } else {
                node.observer.noteUnlocked(lock);
            }
        }
    }

    /** Called in a replay when a constructor of the program ends. */
    public static void constructed(Object object) {
        if (ThreadedNode.currentIfSimulating() instanceof ThreadedNode node) {
            node.observer.noteConstructed(object);
        }
    }

    /** Called when an executor catches the exception of a periodic task. */
    public static void thrownByPeriodicTask(Throwable exception) {
        if (ThreadedNode.currentIfSimulating() instanceof ThreadedNode node) {
            node.exceptions.onThrownByPeriodicTask(exception);
        }
    }

    /** Called when a future stores the exception that has ended its task. */
    public static void keptInFuture(Throwable exception) {
        if (ThreadedNode.currentIfSimulating() instanceof ThreadedNode node) {
            node.exceptions.onStoredInFuture(exception);
        }
    }

    /** Called at the start of each catch block of the program. */
    public static void caught(Throwable exception) {
        if (ThreadedNode.currentIfSimulating() instanceof ThreadedNode node) {
            node.exceptions.onCaught(exception);
            node.preemptor.countCaughtException();
        }
    }
}
