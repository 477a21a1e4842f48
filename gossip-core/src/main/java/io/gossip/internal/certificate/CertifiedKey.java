package io.gossip.internal.certificate;

import io.gossip.wire.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PublicKey;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a valid chain of certificates says: which key may use which names, and when.
 *
 * <p>A certificate for {@code billing}, {@code billing.example.com} or {@code spiffe://example.com/ns/shop/sa/billing}
 * has the name {@code billing}.
 *
 * @param key of the first certificate
 * @param names in lower case
 * @param from when the last certificate on the path to an authority became valid
 * @param until when the first of them expires
 */
record CertifiedKey(PublicKey key, Set<String> names, Instant from, Instant until) {

    static final int MAX_CERTIFICATES = 8;

    private static final Logger log = LoggerFactory.getLogger(CertifiedKey.class);

    private static final int DNS_NAME = 2;
    private static final int URI = 6;
    private static final String KEY_USAGE = "2.5.29.15";
    private static final int DIGITAL_SIGNATURE = 0;

    /** Captures the last segment of the path. An identity without a path stands for a whole trust domain. */
    private static final Pattern SPIFFE = Pattern.compile("spiffe://[\\w.-]+/(?:[\\w./-]*/)?([\\w.-]+)");

    boolean isValidAt(Instant now) {
        return !now.isBefore(from) && !now.isAfter(until);
    }

    /** The certificates of a node as they are sent: without the root, which the other nodes have. */
    static Bytes encode(List<X509Certificate> chain, KeyStore authorities) throws GeneralSecurityException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (X509Certificate one : chain) {
            boolean root = one.getSubjectX500Principal().equals(one.getIssuerX500Principal())
                    && authorities.getCertificateAlias(one) != null;
            if (root && out.size() > 0) {
                break;
            }
            out.writeBytes(one.getEncoded());
        }
        return Bytes.of(out.toByteArray());
    }

    /**
     * Follows a chain up to the first certificate that a trusted authority has issued. The rest does not matter.
     *
     * @param chain at least one certificate in DER, each followed by that of its issuer
     * @throws GeneralSecurityException if it leads to no authority, or a certificate on the way is not valid now
     */
    static CertifiedKey validate(Bytes chain, KeyStore authorities, Instant now) throws GeneralSecurityException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        ByteArrayInputStream in = new ByteArrayInputStream(chain.toArray());
        List<X509Certificate> path = new ArrayList<>();
        while (true) {
            X509Certificate next = (X509Certificate) factory.generateCertificate(in);
            requireValid(next, now);
            path.add(next);
            try {
                validatePath(path, authorities, now);
                return of(path);
            } catch (CertPathValidatorException e) {
                if (in.available() == 0) {
                    throw e;
                }
                if (path.size() == MAX_CERTIFICATES) {
                    throw new CertificateException(
                            "its first " + MAX_CERTIFICATES + " certificates lead to no trusted authority", e);
                }
            }
        }
    }

    /** Whether a trusted authority has issued the certificate itself. */
    static boolean isIssuedDirectly(X509Certificate certificate, KeyStore authorities) throws GeneralSecurityException {
        try {
            validatePath(
                    List.of(certificate),
                    authorities,
                    certificate.getNotBefore().toInstant());
            return true;
        } catch (CertPathValidatorException e) {
            return false;
        }
    }

    private static void validatePath(List<X509Certificate> path, KeyStore authorities, Instant now)
            throws GeneralSecurityException {
        PKIXParameters trusted = new PKIXParameters(authorities);
        trusted.setRevocationEnabled(false);
        trusted.setDate(Date.from(now));
        CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(path), trusted);
    }

    /** The validator checks this as well, but names neither the certificate nor the time. */
    private static void requireValid(X509Certificate certificate, Instant now) throws CertificateException {
        Instant from = certificate.getNotBefore().toInstant();
        Instant until = certificate.getNotAfter().toInstant();
        if (now.isBefore(from) || now.isAfter(until)) {
            throw new CertificateException("the certificate for " + names(certificate)
                    + (now.isBefore(from) ? " is not valid before " + from : " expired at " + until));
        }
    }

    private static CertifiedKey of(List<X509Certificate> path) throws CertificateException {
        X509Certificate first = path.get(0);
        boolean[] usage = first.getKeyUsage();
        if (usage != null
                && !usage[DIGITAL_SIGNATURE]
                && first.getCriticalExtensionOIDs().contains(KEY_USAGE)) {
            throw new CertificateException("its key usage does not allow signatures");
        }
        return new CertifiedKey(
                first.getPublicKey(),
                names(first),
                Collections.max(
                        path.stream().map(one -> one.getNotBefore().toInstant()).toList()),
                Collections.min(
                        path.stream().map(one -> one.getNotAfter().toInstant()).toList()));
    }

    /** Common names and DNS names, each also without its domain, and the last segments of SPIFFE identities. */
    static Set<String> names(X509Certificate certificate) {
        Set<String> names = new TreeSet<>();
        try {
            for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
                if (part.getType().equalsIgnoreCase("CN")) {
                    addHost(String.valueOf(part.getValue()).toLowerCase(Locale.ROOT), names);
                }
            }
            Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
            for (List<?> alternative : alternatives == null ? List.<List<?>>of() : alternatives) {
                String name = String.valueOf(alternative.get(1)).toLowerCase(Locale.ROOT);
                Matcher spiffe = SPIFFE.matcher(name);
                if (alternative.get(0).equals(DNS_NAME)) {
                    addHost(name, names);
                } else if (alternative.get(0).equals(URI) && spiffe.matches()) {
                    names.add(spiffe.group(1));
                }
            }
        } catch (InvalidNameException | GeneralSecurityException e) {
            log.debug("Unreadable names in a certificate", e);
        }
        names.remove("*");
        names.remove("");
        return names;
    }

    private static void addHost(String name, Set<String> names) {
        names.add(name);
        names.add(name.substring(0, name.indexOf('.') < 0 ? name.length() : name.indexOf('.')));
    }
}
