package bench.node.jvm.rewrite;

import module java.base;

/**
 * Substitutes for the JDK's methods that read a clock or sleep. They ask the current {@link Machine}, so a simulated
 * node sees virtual time.
 */
public final class TimeSubstitutes {

    private static final InstantSource WALL_CLOCK = WallClock.INSTANCE;
    private static final int NANOS_PER_MILLI = 1_000_000;

    /** The node's wall clock. As an enum, it keeps a {@link Clock} built on it serializable, and equal afterwards. */
    private enum WallClock implements InstantSource {
        INSTANCE;

        @Override
        public Instant instant() {
            return Machine.current().wallTime();
        }
    }

    private TimeSubstitutes() {}

    @Replaces(System.class)
    public static long nanoTime() {
        return Machine.current().nanoTime();
    }

    @Replaces(System.class)
    public static long currentTimeMillis() {
        return WALL_CLOCK.millis();
    }

    @Replaces(InstantSource.class)
    public static InstantSource system() {
        return WALL_CLOCK;
    }

    @Replaces(Clock.class)
    public static Clock system(ZoneId zone) {
        return WALL_CLOCK.withZone(Objects.requireNonNull(zone));
    }

    @Replaces(Clock.class)
    public static Clock systemUTC() {
        return system(ZoneOffset.UTC);
    }

    @Replaces(Clock.class)
    public static Clock systemDefaultZone() {
        return system(ZoneId.systemDefault());
    }

    @Replaces(Clock.class)
    public static Clock tickMillis(ZoneId zone) {
        return Clock.tick(system(zone), Duration.ofMillis(1));
    }

    @Replaces(Clock.class)
    public static Clock tickSeconds(ZoneId zone) {
        return Clock.tick(system(zone), Duration.ofSeconds(1));
    }

    @Replaces(Clock.class)
    public static Clock tickMinutes(ZoneId zone) {
        return Clock.tick(system(zone), Duration.ofMinutes(1));
    }

    @Replaces({Calendar.class, GregorianCalendar.class})
    public static Calendar getInstance() {
        return setToNow(Calendar.getInstance());
    }

    @Replaces({Calendar.class, GregorianCalendar.class})
    public static Calendar getInstance(TimeZone zone) {
        return setToNow(Calendar.getInstance(zone));
    }

    @Replaces({Calendar.class, GregorianCalendar.class})
    public static Calendar getInstance(Locale locale) {
        return setToNow(Calendar.getInstance(locale));
    }

    @Replaces({Calendar.class, GregorianCalendar.class})
    public static Calendar getInstance(TimeZone zone, Locale locale) {
        return setToNow(Calendar.getInstance(zone, locale));
    }

    @Replaces(Thread.class)
    public static void sleep(long millis) throws InterruptedException {
        sleep(millis, 0);
    }

    @Replaces(Thread.class)
    public static void sleep(long millis, int nanos) throws InterruptedException {
        if (millis < 0 || nanos < 0 || nanos >= NANOS_PER_MILLI) {
            throw new IllegalArgumentException("timeout value is negative or out of range");
        }
        sleep(Duration.ofMillis(millis).plusNanos(nanos));
    }

    @Replaces(Thread.class)
    public static void sleep(Duration duration) throws InterruptedException {
        Machine.current().sleep(TimeUnit.NANOSECONDS.convert(duration));
    }

    @Replaces(TimeUnit.class)
    public static void sleep(TimeUnit unit, long timeout) throws InterruptedException {
        if (timeout > 0) {
            Machine.current().sleep(unit.toNanos(timeout));
        }
    }

    /**
     * Does nothing, because no other thread of a script can run. A real yield would move the virtual thread to another
     * carrier, where the watchdog cannot measure its processor time, and so would never stop an endless loop.
     */
    @Replaces(Thread.class)
    public static void yield() {}

    private static Calendar setToNow(Calendar calendar) {
        calendar.setTimeInMillis(currentTimeMillis());
        return calendar;
    }

    /**
     * A calendar that starts at the node's current time, unless it is given a date. Rewritten code instantiates and
     * extends this class in place of its superclass, so it has the same constructors.
     */
    @SuppressWarnings("this-escape") // the superclass's constructors call setTimeInMillis, too
    public static class NodeCalendar extends GregorianCalendar {

        public NodeCalendar() {
            super();
            setToNow(this);
        }

        public NodeCalendar(TimeZone zone) {
            super(zone);
            setToNow(this);
        }

        public NodeCalendar(Locale locale) {
            super(locale);
            setToNow(this);
        }

        public NodeCalendar(TimeZone zone, Locale locale) {
            super(zone, locale);
            setToNow(this);
        }

        public NodeCalendar(int year, int month, int day) {
            super(year, month, day);
        }

        public NodeCalendar(int year, int month, int day, int hour, int minute) {
            super(year, month, day, hour, minute);
        }

        public NodeCalendar(int year, int month, int day, int hour, int minute, int second) {
            super(year, month, day, hour, minute, second);
        }
    }
}
