import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import module java.base;
import bench.history.format.Json;
import bench.history.format.ValueText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A shortened value keeps the values of the finding, and its numbers and booleans. Strings and lists are cut first. */
class ValueTextTest {
    private static final int LENGTH = 90;

    /** Expands TEXT to a long string, LIST to the numbers from 100 to 299, and ' to a double quote. */
    private static String shorten(String json, Object... valuesOfFinding) {
        String expanded =
                json.replace("TEXT", "'" + "x".repeat(500) + "'")
                        .replace("LIST", "[" + repeat(200, "%d") + "]")
                        .replace('\'', '"');
        return new ValueText(List.of(valuesOfFinding)).shorten(Json.tree(expanded), LENGTH).replace('"', '\'');
    }

    /** Formats the numbers from 100 on, and joins the results with commas. */
    private static String repeat(int count, String format) {
        return IntStream.range(100, 100 + count).mapToObj(format::formatted).collect(Collectors.joining(","));
    }

    private static void assertHas(String text, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), part + " is not in " + text));
        assertTrue(text.contains("…") && text.length() < 2 * LENGTH, text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'data':'é😀','list':[1,1,1],'inner':{'a':null},'term':3}", "[]", "1.5", "'text'"})
    void aValueThatFitsIsUnchanged(String json) {
        assertEquals(json, shorten(json));
    }

    @Test
    void aLargeMapOfNumbersDoesNotPushOutASmallObject() {
        String map = "{" + repeat(100, "'%d':7") + "}";
        assertHas(shorten("{'values':" + map + ",'meta':{'term':3,'index':9}}"), "'meta':{'term':3,'index':9}");
        assertHas(shorten("{'meta':{'term':3,'index':9},'values':" + map + "}"), "'meta':{'term':3,'index':9}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'data':TEXT,'term':3,'ok':true,'kind':'vote'}",
                "{'term':3,'ok':true,'kind':'vote','entries':LIST}",
                "{'data':TEXT,'term':3,'entries':LIST,'ok':true,'kind':'vote','more':TEXT}",
                "{'a':{'data':TEXT,'term':3},'kind':'vote','b':{'c':{'ok':true,'entries':LIST}},'more':TEXT}",
                "[{'term':3,'data':TEXT},{'ok':true,'data':TEXT,'kind':'vote'}]"
            })
    void numbersBooleansAndShortStringsStay(String json) {
        assertHas(shorten(json), "'term':3", "'ok':true", "'kind':'vote'");
    }

    @Test
    void aListGetsTheRoomThatIsLeft() {
        assertHas(shorten("{'entries':LIST,'term':3}"), "{'entries':[100,101,", ",298,299],'term':3}");
    }

    @Test
    void theNumbersOfTheTopLevelComeBeforeNestedOnes() {
        String text = shorten("{'a':{%s},'term':3,'data':TEXT}".formatted(repeat(50, "'k%1$d':%1$d")));
        assertHas(text, "'term':3", "'k100':100", "'k149':149");
        assertFalse(text.contains("data"), text);
    }

    @Test
    void numbersThatDoNotFitAreLeftOutWhole() {
        assertEquals(
                "{'k100':1000000100,'k101':1000000101,…,'k147':1000000147,'k148':1000000148,'k149':1000000149}",
                shorten("{%s}".formatted(repeat(50, "'k%1$d':1000000%1$d"))));
        assertEquals("{'huge':…}", shorten("{'huge':%s}".formatted("123456789".repeat(20))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"LIST", "{'values':LIST,'term':3}", "{'values':LIST,NUMBERS}", "{'a':{'b':LIST},'c':TEXT}"})
    void theValueOfTheFindingStays(String json) {
        assertHas(shorten(json.replace("NUMBERS", repeat(50, "'k%d':0")), 177L), "…,177,…");
    }

    @Test
    void aLongListOfObjectsShowsWholeEntries() {
        String text = shorten("[%s]".formatted(repeat(9, "{'i':%d,'op':[1,2,3]}")));
        assertEquals("[{'i':100,'op':[1,2,3]},…,{'i':107,'op':[1,2,3]},{'i':108,'op':[1,2,3]}]", text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a"})
    void aCharacterIsNotSplit(String start) {
        String text = shorten("{'data':'%s%s','größe':3}".formatted(start, "😀".repeat(200)));
        assertHas(text, "'größe':3", "😀…😀");
        assertTrue(StandardCharsets.UTF_8.newEncoder().canEncode(text), text);
    }

    @Test
    void aVeryDeepValueIsCutLikeAText() {
        JsonNode deep = Json.tree("{\"a\":[".repeat(240) + "]}".repeat(240));
        String text = ValueText.abbreviate(deep, 60);
        assertTrue(text.startsWith("{\"a\":[{") && text.length() <= 60, text);
    }
}
