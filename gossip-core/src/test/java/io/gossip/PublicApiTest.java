package io.gossip;

import io.gossip.testing.PublicApi;

final class PublicApiTest extends PublicApi {}
