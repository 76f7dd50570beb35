import module java.base;

/** Calls methods of the JDK through interfaces of its own. */
class InterfaceSamples extends Samples {

    private interface Joinable {
        void join() throws InterruptedException;

        default boolean isAlive() {
            return false;
        }

        default void finish() throws InterruptedException {
            join();
        }
    }

    private interface Task extends Joinable {
        void join(long millis) throws InterruptedException;

        void join(long millis, int nanos) throws InterruptedException;

        boolean join(Duration time) throws InterruptedException;

        void setDaemon(boolean isDaemon);

        long threadId();

        long getId();
    }

    private interface Waiter {
        void await(Task task) throws InterruptedException;
    }

    private static class Sleeper extends Thread {
        volatile boolean isDone;

        @Override
        public void run() {
            thrownBy(() -> sleep(5));
            isDone = true;
        }
    }

    private static class Worker extends Sleeper implements Task {
    }

    public Object joins() throws InterruptedException {
        List<Boolean> done = new ArrayList<>();
        for (Waiter waiter : List.<Waiter>of(task -> task.join(), task -> task.join(LONG_MILLIS),
                task -> task.join(LONG_MILLIS, 1), task -> task.join(Duration.ofMillis(LONG_MILLIS)), Task::join,
                Task::finish, task -> ((Joinable) task::join).join())) {
            Worker worker = new Worker();
            worker.start();
            waiter.await(worker);
            done.add(worker.isDone);
        }
        return done;
    }

    public Object state() throws InterruptedException {
        Semaphore end = new Semaphore(0);
        Worker worker = new Worker() {
            @Override
            public void run() {
                end.acquireUninterruptibly();
            }
        };
        Task task = worker;
        worker.start();
        Object running = List.of(task.isAlive(), thrownBy(() -> task.setDaemon(true)),
                task.threadId() == worker.threadId(), task.getId() == worker.threadId());
        end.release();
        task.join();
        return List.of(running, task.isAlive());
    }

    @SuppressWarnings("deprecation")
    public Object ownImplementations() {
        Joinable noThread = () -> { };
        Task overriding = new Worker() {
            @Override
            public long getId() {
                return -7;
            }
        };
        return List.of(noThread.isAlive(), overriding.getId());
    }

    public Object serializedReference() throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new ObjectOutputStream(bytes).writeObject((Predicate<Joinable> & Serializable) Joinable::isAlive);
        return new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject() instanceof Predicate;
    }
}
