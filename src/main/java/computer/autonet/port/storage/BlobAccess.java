package computer.autonet.port.storage;

import computer.autonet.port.Blobs;

/**
 * The blob services that a gateway uses.
 *
 * @param blobs every one that this node can get
 * @param storage those that are spread over nodes
 * @param nodes over which they are spread
 */
public record BlobAccess(Blobs blobs, Storage storage, Neighbourhood nodes, Quotas quotas) {}
