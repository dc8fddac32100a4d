package io.carillon.loop;

/** A task whose class would not identify it in the log. */
public interface NamedTask extends Runnable {
    /** What the task does. Asked for only when it is logged. */
    String name();

    /** The name of any task; for a lambda, that of the class in which it is written. */
    static String nameOf(Object task) {
        if (task instanceof NamedTask named) {
            return named.name();
        }
        String type = task.getClass().getName();
        int lambda = type.indexOf("$$Lambda");
        return lambda < 0 ? type : type.substring(0, lambda);
    }
}
