package org.quorate.agent;

/** The exit codes of an agent (OCF 1.1, section 4.5; 190 and 191 are Pacemaker's). */
public enum ExitCode {

    OK(0, "ok"), ERROR(1, "error"), ARGS(2, "invalid parameter"), UNIMPLEMENTED(3,
            "unimplemented feature"), PERMISSION(4, "insufficient privileges"), NOT_INSTALLED(5,
                    "not installed"), CONFIGURED(6, "not configured"), NOT_RUNNING(7,
                            "not running"), PROMOTED(8, "promoted"), FAILED_PROMOTED(9,
                                    "promoted (failed)"), DEGRADED(190,
                                            "degraded"), DEGRADED_PROMOTED(191, "promoted (degraded)");

    private final int number;
    private final String text;

    ExitCode(int number, String text) {
        this.number = number;
        this.text = text;
    }

    public int number() {
        return number;
    }

    /** The description shown to an operator. */
    public String text() {
        return text;
    }

    /** Whether the resource runs and needs no recovery. */
    public boolean isHealthy() {
        return switch (this) {
            case OK, PROMOTED, DEGRADED, DEGRADED_PROMOTED -> true;
            case ERROR, ARGS, UNIMPLEMENTED, PERMISSION, NOT_INSTALLED, CONFIGURED, NOT_RUNNING,
                    FAILED_PROMOTED ->
                false;
        };
    }

    /** Whether the resource runs but needs an operator's attention. */
    public boolean isDegraded() {
        return this == DEGRADED || this == DEGRADED_PROMOTED;
    }

    /** The degraded variant of a running code. Other codes stay unchanged. */
    public ExitCode degraded() {
        return switch (this) {
            case OK -> DEGRADED;
            case PROMOTED -> DEGRADED_PROMOTED;
            case ERROR, ARGS, UNIMPLEMENTED, PERMISSION, NOT_INSTALLED, CONFIGURED, NOT_RUNNING,
                    FAILED_PROMOTED, DEGRADED, DEGRADED_PROMOTED ->
                this;
        };
    }

    /** The code of an exit status; any status that OCF does not define is {@link #ERROR}. */
    public static ExitCode of(int status) {
        for (var code : values()) {
            if (code.number == status) {
                return code;
            }
        }
        return ERROR;
    }
}
