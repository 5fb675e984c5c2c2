package aeterna.chaos.probe;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.EndpointTraits;
import aeterna.chaos.client.ForwardingEndpoint;
import aeterna.chaos.model.ClientOrigin;

/** An endpoint as one probe uses it. The probe's place is part of the names of its clients and their keys. */
record PlacedEndpoint(Endpoint delegate, String place) implements ForwardingEndpoint {
    @Override
    public EndpointTraits traits() {
        return delegate.traits().inProbe();
    }

    @Override
    public String toString() {
        return clientOrigin().toString();
    }

    @Override
    public ClientOrigin clientOrigin() {
        return new ClientOrigin(delegate.toString(), place);
    }
}
