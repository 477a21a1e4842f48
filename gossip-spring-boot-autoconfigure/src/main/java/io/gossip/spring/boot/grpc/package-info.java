/**
 * Registers gRPC servers with their port, and finds the instances for targets such as {@code gossip:///billing}. Start
 * with {@code GossipGrpcAutoConfiguration}.
 */
@NullMarked
package io.gossip.spring.boot.grpc;

import org.jspecify.annotations.NullMarked;
