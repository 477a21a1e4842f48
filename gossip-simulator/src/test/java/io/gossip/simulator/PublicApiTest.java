package io.gossip.simulator;

import io.gossip.testing.PublicApi;

final class PublicApiTest extends PublicApi {}
