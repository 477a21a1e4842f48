package io.gossip.spring.boot;

import io.gossip.testing.PublicApi;

final class PublicApiTest extends PublicApi {}
