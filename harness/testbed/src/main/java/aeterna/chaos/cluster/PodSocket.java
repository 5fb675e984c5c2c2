package aeterna.chaos.cluster;

/**
 * One end of an established TCP connection in a pod.
 *
 * @param local its IPv4 address and port
 * @param peer those of the other end: a pod's, not those of its Service
 * @param inbound whether the peer opened the connection
 * @param unread the bytes that the kernel has received and the program has not read
 */
public record PodSocket(String podUid, String local, String peer, boolean inbound, int unread) {
    public int peerPort() {
        return Integer.parseInt(peer.substring(peer.indexOf(':') + 1));
    }
}
