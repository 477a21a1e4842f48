package io.gossip.agent.eureka;

import static io.gossip.agent.eureka.Registrations.instance;
import static io.gossip.agent.eureka.Registrations.json;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.gossip.agent.eureka.Instance.Port;
import io.gossip.agent.eureka.Instance.Status;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.w3c.dom.Node;
import tools.jackson.databind.node.ObjectNode;

class FormatTest {

    private static final String MARKUP = "</metadata><status>DOWN</status>\"&amp;]]>\r\n\u00e4\ud83d\ude00";

    private static byte[] write(Format format, Instance instance) {
        return format.write("instance", format.tree(instance));
    }

    private static Instance throughJson(Instance instance) {
        return InstanceReader.read(
                InstanceReader.parse(write(Format.JSON, instance)).path("instance"));
    }

    private static Document xml(Instance instance) throws Exception {
        return DocumentBuilderFactory.newDefaultNSInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(write(Format.XML, instance)));
    }

    @Test
    void namesAndMetadataStayTextInJson() {
        Instance instance = instance(MARKUP).withMetadata(Map.of(MARKUP, MARKUP, "$", "1", "@enabled", ""));
        assertThat(throughJson(instance)).isEqualTo(instance);
        assertThat(throughJson(instance.withMetadata(Map.of("half", "\ud83d"))).metadata())
                .containsEntry("half", "?");
    }

    @Test
    void namesAndMetadataStayTextInXml() throws Exception {
        Document xml = xml(instance(MARKUP)
                .withMetadata(Map.of(
                        "a><b", MARKUP, "@x", "\0\uffff\ud83d", "$", "1", "1:a b", "2", "", "3", "a_b.c-1", "4")));

        assertThat(xml.getElementsByTagName("instanceId").item(0).getTextContent())
                .isEqualTo(MARKUP);
        Map<String, String> metadata = new HashMap<>();
        for (Node entry = xml.getElementsByTagName("metadata").item(0).getFirstChild();
                entry != null;
                entry = entry.getNextSibling()) {
            metadata.put(entry.getNodeName(), entry.getTextContent());
        }
        assertThat(metadata)
                .isEqualTo(Map.of(
                        "a_.003e_.003cb",
                        MARKUP,
                        "_.0040x",
                        "\ufffd\ufffd?",
                        "_-",
                        "1",
                        "_.0031_.003aa_.0020b",
                        "2",
                        "a__b.c-1",
                        "4",
                        "zone",
                        "a"));
    }

    @Test
    void portsAndTheDataCenterHaveAttributesInXml() {
        assertThat(new String(write(Format.XML, instance("one")), UTF_8))
                .contains(
                        "<port enabled=\"true\">8080</port>",
                        "<overriddenstatus>UNKNOWN</overriddenstatus>",
                        "<dataCenterInfo class=\"com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo\"><name>MyOwn</name>");
    }

    @Test
    void acceptsTheSpellingsOfOtherClients() {
        Instance instance = InstanceReader.read(json("""
                {"app": "billing", "hostName": "host", "ipAddr": "192.0.2.7", "overriddenstatus": "out_of_service",
                 "port": "8080", "securePort": {"$": "8443", "@enabled": true}, "dataCenterInfo": {"name": "MyOwn"},
                 "metadata": {"@class": "java.util.Collections$EmptyMap", "weight": 2}, "homePageUrl": null}
                """, ""));

        assertThat(instance.key()).isEqualTo(new Key("BILLING", "host"));
        assertThat(instance.port()).isEqualTo(new Port(8080, true));
        assertThat(instance.calledPort()).isEqualTo(8443);
        assertThat(instance.status()).isEqualTo(Status.UP);
        assertThat(instance.override()).isEqualTo(Status.OUT_OF_SERVICE);
        assertThat(instance.metadata()).isEqualTo(Map.of("weight", "2"));
        assertThat(instance.leaseSeconds()).isEqualTo(90);
        assertThat(instance.service()).isEqualTo("billing");
    }

    @Test
    void anInstanceOnAmazonIsIdentifiedByItsMachine() {
        ObjectNode json = json("");
        json.putObject("dataCenterInfo")
                .put("name", "Amazon")
                .putObject("metadata")
                .put("instance-id", "i-1");
        Instance instance = InstanceReader.read(json);

        assertThat(instance.key().id()).isEqualTo("i-1");
        assertThat(throughJson(instance)).isEqualTo(instance);
        Lease lease = new Lease(instance, 7, "agent", Lease.State.EXPIRED);
        assertThat(Lease.of(lease.toProxied())).isEqualTo(lease);
    }

    @Test
    void passesOnNoClassAndNoValueThatOtherClientsCannotRead() {
        ObjectNode json = json("one").put("status", "Strange").put("Strange", "field");
        json.putObject("dataCenterInfo").put("@class", "com.example.Strange").put("name", "Strange");
        assertThat(new String(write(Format.JSON, InstanceReader.read(json)), UTF_8))
                .doesNotContain("Strange");
    }

    @ParameterizedTest
    @ValueSource(strings = {"app", "hostName", "ipAddr", "dataCenterInfo"})
    void namesTheFieldThatIsMissing(String field) {
        assertThatExceptionOfType(RejectedRequestException.class)
                .isThrownBy(() -> InstanceReader.read(json("one").without(field)))
                .withMessageStartingWith(field);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1", "65536", "http", "99999999999999999999"})
    void agentsShareAnInstanceWithAnInvalidPortButMembersDoNotCallIt(String port) {
        Lease lease = new Lease(InstanceReader.read(json("one").put("port", port)), 7, "agent", Lease.State.LASTING);
        assertThat(lease.toProxied().status()).isEqualTo("UNKNOWN");
        assertThat(Lease.of(lease.toProxied())).isEqualTo(lease);
    }

    private static Instance fromXml(byte[] xml) {
        return InstanceReader.read(XmlReader.parse(xml).path("instance"));
    }

    @Test
    void readsTheXmlThatItWrites() {
        Instance instance =
                instance(MARKUP).withMetadata(Map.of(MARKUP, MARKUP, "$", "1", "@enabled", "", "a__b_-", " "));
        assertThat(fromXml(write(Format.XML, instance))).isEqualTo(instance);
    }

    @Test
    void readsXmlInOtherSpellings() {
        Instance instance = instance("\u00e4").withMetadata(Map.of("a_b", "<c>"));
        String xml = new String(write(Format.XML, instance), UTF_8)
                .replace("a__b", "a_b")
                .replace("><", ">\r\n  <!-- comment --><")
                .replaceAll("(?s)<a_b>.*</a_b>", "<a_b><![CDATA[<c>]]></a_b>")
                .replace(">8080<", "> 8080 <");

        assertThat(fromXml(("\uFEFF" + xml).getBytes(UTF_8))).isEqualTo(instance);
        assertThat(fromXml(("<?xml version='1.0' encoding='ISO-8859-1'?>" + xml).getBytes(ISO_8859_1)))
                .isEqualTo(instance);
    }

    @Test
    void refusesADtdAndReadsNoFile(@TempDir Path folder) throws Exception {
        URI file = Files.writeString(folder.resolve("file"), "<not well-formed").toUri();
        for (String dtd : List.of(
                "SYSTEM '" + file + "'",
                "[<!ENTITY e SYSTEM '" + file + "'>]",
                "[<!ENTITY % p SYSTEM '" + file + "'> %p;]",
                "[<!ENTITY e 'text'>]")) {
            assertThatExceptionOfType(RejectedRequestException.class)
                    .isThrownBy(() -> fromXml(
                            ("<!DOCTYPE instance " + dtd + "><instance><app>&e;</app></instance>").getBytes(UTF_8)))
                    .withMessage("The XML must not have a DTD");
        }
    }

    @Test
    void refusesDamagedXmlWithoutAnotherException() {
        byte[] valid = ("<?xml version='1.0' encoding='UTF-8'?>"
                        + new String(write(Format.XML, instance("one")), UTF_8))
                .getBytes(UTF_8);
        Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            byte[] damaged =
                    Arrays.copyOf(valid, random.nextInt(4) == 0 ? 1 + random.nextInt(valid.length) : valid.length);
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            assertThat(catchThrowable(() -> fromXml(damaged)))
                    .matches(e -> e == null || e instanceof RejectedRequestException);
        }
        assertThatExceptionOfType(RejectedRequestException.class)
                .isThrownBy(() -> fromXml("<a>".repeat(20_000).getBytes(UTF_8)))
                .withMessageContaining("levels");
    }
}
