package computer.autonet.protocol.autoid;

/** Whether an Auto ID can act. */
public enum IdStatus {
    ACTIVE("is active", "nothing is left to do"),
    REVOKED("is revoked, or an id above it is", "ask its issuer for a new id"),
    SUSPENDED("has not been certified since its creation or an ancestor's recovery", "have its issuer run id renew"),
    EXPIRED("has expired, or an id above it has", "have the issuer run id renew");

    private final String cause;
    private final String remedy;

    IdStatus(String cause, String remedy) {
        this.cause = cause;
        this.remedy = remedy;
    }

    public String cause() {
        return cause;
    }

    public String remedy() {
        return remedy;
    }
}
