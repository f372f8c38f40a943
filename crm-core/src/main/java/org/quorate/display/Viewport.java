package org.quorate.display;

/**
 * What a screen can show.
 *
 * @param width in columns, at least {@link #NARROWEST}
 */
public record Viewport(int width, Paint paint, boolean isUnicode) {

    public static final int NARROWEST = 20;
    public static final Viewport PLAIN = new Viewport(80, new Paint(false), false);

    /** The width for a value of the variable {@code COLUMNS}, which may be any text. */
    public static int widthOf(String columns) {
        boolean isNumber = !columns.isEmpty() && columns.length() < 5
                && columns.chars().allMatch(Character::isDigit);
        return isNumber ? Math.max(NARROWEST, Integer.parseInt(columns)) : PLAIN.width();
    }
}
