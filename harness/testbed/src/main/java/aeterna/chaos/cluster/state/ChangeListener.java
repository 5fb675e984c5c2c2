package aeterna.chaos.cluster.state;

/** Receives watch events for one kind of object. It is called by one thread at a time and must return quickly. */
public interface ChangeListener<T> {
    /** The object was added or modified. */
    void seen(T object);

    /** The watch was interrupted, so events may have been missed. */
    void missed(String why);
}
